import { expect, test } from 'vitest';
import { propertyLines } from '../../../../checker/output/report/details.ts';
import { explainVerdict } from '../../../../checker/output/report/explanation/explain-verdict.ts';
import { jsonReport } from '../../../../checker/output/report/json.ts';
import { type CheckReport, expectationOf } from '../../../../checker/output/report/outcome.ts';
import { createColours } from '../../../../checker/output/text/colours.ts';
import type { PropertyResult } from '../../../../checker/search/engine/result.ts';
import { holding } from './results.ts';

const lasso = (steps: number, loop: number): NonNullable<PropertyResult['path']> => ({
  initial: {},
  loop,
  steps: Array.from({ length: steps }, () => ({
    transition: { kind: 'action', action: 'tick' } as const,
    state: {},
  })),
});

const open: PropertyResult = {
  name: 'a leader is elected',
  kind: 'eventually',
  status: 'undecided',
  reason: 'what follows there is not known',
};

const violations: readonly PropertyResult[] = [
  {
    name: 'everyone is answered',
    kind: 'leads-to',
    status: 'violated',
    path: lasso(9, 5),
    reason: 'from step 2 onwards, the condition is never true for client-1',
  },
  {
    name: 'the lock is free again',
    kind: 'always-eventually',
    status: 'violated',
    path: lasso(3, 3),
    reason: 'from step 1 onwards, the condition is never true again',
  },
];

const reportOf = (
  outcome: CheckReport['result']['outcome'],
  found: readonly PropertyResult[],
): CheckReport => ({ ...holding, result: { ...holding.result, outcome, properties: found } });

test('a violation is a stem and a cycle, or stops', () => {
  const violated = reportOf('violated', [...violations, open]);
  expect(propertyLines(violated, createColours(false))).toMatchInlineSnapshot(`
    [
      "  ✗ violated: 5 steps, then a cycle of 4  everyone is answered",
      "  ✗ violated: stops after 3 steps         the lock is free again",
      "  ? undecided within the bounds           a leader is elected",
    ]
  `);
  expect(explainVerdict(violated)).toMatchInlineSnapshot(`
    [
      ""everyone is answered" is violated by an infinite fair execution (5 steps, then 4 steps forever): from step 2 onwards, the condition is never true for client-1.",
      ""the lock is free again" is violated by an infinite fair execution (3 steps, then stops): from step 1 onwards, the condition is never true again.",
      ""a leader is elected" is undecided within the bounds: what follows there is not known.",
    ]
  `);
});

test('a property that the bounds leave undecided makes the verdict inconclusive, although all states were searched', () => {
  const inconclusive = reportOf('inconclusive', [...holding.result.properties, open]);
  expect(explainVerdict(inconclusive)).toMatchInlineSnapshot(`
    [
      ""a leader is elected" is undecided within the bounds: what follows there is not known.",
    ]
  `);
  expect(expectationOf(inconclusive)).toBe('undecided');
  expect(jsonReport(inconclusive)).toMatchObject({
    outcome: 'inconclusive',
    complete: true,
    properties: expect.arrayContaining([expect.objectContaining({ status: 'undecided' })]),
  });
});

test('properties that are undecided for the same reason share a sentence', () => {
  const twenty = Array.from({ length: 20 }, (_, index) => ({ ...open, name: `goal ${index + 1}` }));
  const other = { ...open, name: 'another', reason: 'the search went no further' };
  expect(explainVerdict(reportOf('inconclusive', [...twenty, other]))).toEqual([
    '"goal 1", "goal 2", "goal 3" and 17 more are undecided within the bounds: what follows there is not known.',
    '"another" is undecided within the bounds: the search went no further.',
  ]);
});
