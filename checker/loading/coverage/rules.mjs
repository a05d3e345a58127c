/** Exempts from coverage warnings the branches that only a buggy variant of the model can reach, by replacing one of its rules. */

import { isFunction, isNameCall } from './nodes.mjs';
import { resultsOf } from './outcomes.mjs';

/**
 * Whether a condition requires a result that a rule, as written, cannot return.
 * @param rulebook the name that Holds's function `rulebook`, which declares rules, has in the bundle
 */
export function requiresVariant({ node, expected, label }, syntax, rulebook) {
  const isComparison = node.operator === '===' || node.operator === '!==';
  const rule = ruleCalledBy(isComparison ? node.left : node, syntax, rulebook);
  const results = rule ? resultsOf(rule.body).flatMap(alternativesOf) : [];
  const compared = label ?? (isComparison ? node.right : undefined);
  if (results.length === 0 || ![...results, compared ?? []].flat().every(isLiteral)) return false;
  if (label) return results.every(({ value }) => value !== label.value);
  const outcomeOf = ({ value }) =>
    compared ? (value === compared.value) === (node.operator === '===') : Boolean(value);
  return results.every((result) => outcomeOf(result) === !expected);
}

const isLiteral = ({ type }) => type === 'Literal';

const alternativesOf = (node) =>
  node.type === 'ConditionalExpression'
    ? [node.consequent, node.alternate].flatMap(alternativesOf)
    : [node];

/** The function of the rule whose result an expression is, directly or through a variable. */
function ruleCalledBy(expression, syntax, rulebook) {
  const resolveValue = (node) =>
    (syntax.variableOf(node) && syntax.valueOf(syntax.variableOf(node))) ?? node;
  const { callee } = resolveValue(expression);
  if (callee?.type !== 'MemberExpression' || rulebook === undefined) return undefined;
  const rulebookCall = resolveValue(callee.object);
  const rules =
    rulebookCall.callee?.name === rulebook ? rulebookCall.arguments[0]?.properties : undefined;
  const value = rules?.find(({ key }) => key?.name === callee.property.name)?.value;
  const rule = isNameCall(value) ? value.arguments[0] : value;
  return rule && isFunction(rule) ? rule : undefined;
}
