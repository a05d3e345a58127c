/** Finds a forgotten `return` in `atEnd`. Only the syntax shows it, because a test that uses assertions also returns undefined. */

import type { Node } from 'estree';
import type { Finding } from '../../../language/findings/finding.ts';
import type { Subject } from '../../../language/model/subject.ts';
import type { Property } from '../../../language/property/property.ts';
import { childNodesOf, syntaxOf } from '../../../search/reflection/function-syntax.ts';

export function discardedComparisons({ name, atEnd }: Property<Subject>): readonly Finding[] {
  const syntax = atEnd && syntaxOf(atEnd);
  if (syntax === undefined || !discardsCondition(syntax.node)) return [];
  return [
    {
      code: 'comparison-discarded',
      subject: name,
      property: name,
      seen: `atEnd "${name}" has a comparison whose result is discarded.`,
      why: 'The property holds even if that comparison is false.',
      remedy: 'Return the result, or pass it to an assertion.',
    },
  ];
}

const discardsCondition = (node: Node): boolean =>
  (node.type === 'ExpressionStatement' && isCondition(node.expression)) ||
  childNodesOf(node).some(discardsCondition);

function isCondition(node: Node): boolean {
  if (node.type === 'LogicalExpression') return isCondition(node.right);
  if (node.type === 'ConditionalExpression')
    return [node.consequent, node.alternate].some(isCondition);
  if (node.type === 'SequenceExpression') return node.expressions.slice(-1).some(isCondition);
  return (
    node.type === 'BinaryExpression' || (node.type === 'UnaryExpression' && node.operator === '!')
  );
}
