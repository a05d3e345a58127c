import { expect, test } from 'vitest';
import { expectationOf, failureToShow } from '../../../../checker/output/report/outcome.ts';
import type { PropertyResult } from '../../../../checker/search/engine/result.ts';
import { surprising } from './results.ts';

const property = (name: string, status: PropertyResult['status']): PropertyResult => ({
  name,
  kind: 'invariant',
  status,
});

/** A report in which both properties are violated. */
const both = (violates?: string) => ({
  ...surprising,
  violates,
  result: {
    ...surprising.result,
    properties: [property('first', 'violated'), property('second', 'violated')],
  },
});

test('the shown counterexample is that of the property which the variant must violate', () => {
  expect(failureToShow(both('second'))?.name).toBe('second');
  expect(expectationOf(both('second'))).toBe('as expected');
});

test('without a variant, the shown counterexample is that of the first violated property', () => {
  expect(failureToShow(both('third'))?.name).toBe('first');
  expect(failureToShow(both())?.name).toBe('first');
  expect(expectationOf(both('third'))).toBe('another violated');
});

test('an unreachable witness is shown only if no failure has a counterexample', () => {
  const reportOf = (...properties: PropertyResult[]) => ({
    ...surprising,
    result: { ...surprising.result, properties },
  });
  const witness = property('first', 'unreachable');
  expect(failureToShow(reportOf(witness))?.name).toBe('first');
  expect(failureToShow(reportOf(witness, property('second', 'violated')))?.name).toBe('second');
});
