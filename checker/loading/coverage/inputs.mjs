/**
 * A data-flow analysis for branch coverage warnings: a branch that never ran is reported only if its condition depends on the model's state.
 */

import { childrenOf, isFunction } from './nodes.mjs';

/** Values that may be filled later, so that their first contents say nothing. */
const MUTABLE = new Set(['ArrayExpression', 'NewExpression', 'ObjectExpression']);

/** Expressions whose value comes from outside their function. */
const FROM_OUTSIDE = new Set(['AwaitExpression', 'ThisExpression', 'YieldExpression']);

/**
 * The functions whose arguments some expressions depend on. If a search calls none of these functions, the expressions depend only on
 * parameters and constants, and not on the state.
 */
export function inputsOf(expressions, syntax) {
  const inputs = new Set();
  const pending = new Set(expressions);
  for (const node of pending) {
    const variable = syntax.variableOf(node);
    const owner = variable?.scope.variableScope.block;
    const sources = variable ? sourcesOf(variable, owner, syntax) : childrenOf(node);
    if (sources === undefined) inputs.add(owner);
    if (FROM_OUTSIDE.has(node.type)) inputs.add(syntax.functionAround(node));
    for (const source of sources ?? []) pending.add(source);
  }
  inputs.delete(undefined);
  return [...inputs];
}

/** The expressions from which a variable gets its values; undefined if they are not all known. */
function sourcesOf(variable, owner, syntax) {
  // The variables of a module are constants, since a model is pure.
  if (!isFunction(owner)) return [];
  const [definition] = variable.defs;
  if (definition?.type !== 'Parameter') {
    const value = syntax.valueOf(variable);
    return value === undefined || MUTABLE.has(value.type) ? undefined : [value];
  }
  const calls = syntax.callsOf(owner);
  if (calls === undefined || definition.rest) return undefined;
  const writes = variable.references.filter((reference) => reference.isWrite());
  const argumentNodes = calls.flatMap(({ arguments: args }) =>
    args.some(({ type }) => type === 'SpreadElement') ? args : (args[definition.index] ?? []),
  );
  // Only a default value is an initialisation.
  return writes.every(({ init }) => init)
    ? [...argumentNodes, ...writes.map(({ writeExpr }) => writeExpr)]
    : undefined;
}
