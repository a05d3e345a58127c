/** Describes the condition of a branch that never ran, for branch coverage warnings, and filters out harmless cases. */

import { inputsOf } from './inputs.mjs';
import { isFunction, isNameCall } from './nodes.mjs';
import {
  doesNothing,
  isComparator,
  isConstant,
  isDefault,
  onlyFails,
  testsSomething,
} from './outcomes.mjs';
import { requiresVariant } from './rules.mjs';

/** The `BranchCondition` of a probe, as `user-code.d.mts` declares it; undefined if the probe's code is not expected to run. */
export function conditionOf({ code, condition }, context) {
  // The kind `rest` is the code after a statement that may exit.
  const { kind, node, expected, label } = condition;
  const { syntax, idOf, bundledNames, spanOf } = context;
  if (isHarmless(code, condition, syntax) || onlyFails(code, syntax, bundledNames.because))
    return undefined;
  if (requiresVariant(condition, syntax, bundledNames.rulebook)) return undefined;
  const isCallback = kind === 'callback';
  const span = spanOf(label ?? (isCallback ? node.callee : kind === 'rest' ? headOf(node) : node));
  if (span === undefined) return undefined;
  const expressions = isCallback
    ? [node.callee, ...node.arguments.filter((argument) => !isFunction(argument))]
    : [node];
  return {
    kind: expected === undefined ? kind : String(expected),
    text: span.text(isCallback),
    location: { file: span.file, line: span.line },
    name: enclosingFunctionName(node, context),
    inputs: inputsOf(expressions, syntax).map(idOf),
    // In a property, a branch that tests nothing gives a fixed verdict.
    testsNothing: !testsSomething(code) || isComparator(syntax.functionAround([code].flat()[0])),
  };
}

function isHarmless(code, { kind, node, expected }, syntax) {
  if (kind === '||' && isConstant(code)) return true;
  if ((kind === 'else' || kind === 'rest') && doesNothing(code)) return true;
  return expected !== undefined && isDefault(code, node, expected, syntax);
}

/** The expression by which a reader recognises a compound statement. */
const headOf = (statement) =>
  statement.test ?? statement.right ?? statement.discriminant ?? statement;

/** The name of the innermost function around a node that has one. */
function enclosingFunctionName(node, context) {
  const { syntax, spanOf, path } = context;
  const fn = syntax.functionAround(node);
  if (fn === undefined) return undefined;
  // The bundler may have renamed a declaration.
  if (fn.id) return spanOf(fn.id)?.text(true);
  let parent = syntax.parentOf(fn);
  if (isNameCall(parent)) return parent.arguments[1].value;
  // An action such as `vote: forEach(voters, (state, voter) => …)`.
  while (parent.callee?.type === 'Identifier') parent = syntax.parentOf(parent);
  const key = parent.computed ? undefined : (parent.key?.name ?? parent.key?.value);
  // The bundler wraps a module in a method that is named after its path.
  return key === undefined || key === path ? enclosingFunctionName(fn, context) : String(key);
}
