// What the steps of one execution on a network take from its preemptions.
import { expect, test } from 'vitest';
import { type Cost, Ledger } from '../../../../checker/async/network/search/ledger.ts';

function after(bound: number, costs: readonly Cost[]): Ledger {
  const ledger = new Ledger(bound);
  for (const cost of costs) ledger.charge(cost);
  return ledger;
}

test.each<[Cost[], number]>([
  [['deviation', 'deviation', 'draw'], 3],
  [['variation', 'variation'], 0],
  [['fault', 'fault'], 0],
  [['stall', 'variation', 'fault', 'harsh', 'stall'], 1],
  [['stall', 'deviation'], 2],
  [['variation', 'fault', 'variation', 'fault'], 1],
  [['fault', 'variation'], 1],
  [['fault', 'harsh', 'fault', 'harsh'], 1],
  [['fault', 'harsh', 'variation', 'reorder'], 1],
  [['reorder', 'fault'], 1],
  [['turn', 'deviation'], 1],
  [['fault', 'turn'], 1],
  [['reorder', 'fault', 'early'], 1],
  [['reorder', 'fault', 'deviation'], 2],
  [['variation', 'fault', 'early'], 2],
  [['stall', 'moment', 'row', 'moment'], 1],
  [['stall', 'moment', 'variation'], 2],
  [['early', 'fault', 'harsh', 'early'], 3],
])('%j takes %i', (costs, taken) => {
  expect(after(5, costs).left).toBe(5 - taken);
});

test('a silent break needs no preemption, but takes the place of one', () => {
  expect(after(0, ['fault']).affords('harsh')).toBe(true);
  expect(after(1, ['fault', 'harsh']).affords('deviation')).toBe(false);
  expect(after(1, ['deviation', 'fault']).affords('harsh')).toBe(false);
});

test('so does a partition or a pause, which counts as a fault', () => {
  expect(after(0, []).affords('stall')).toBe(true);
  expect(after(0, ['stall']).has('fault')).toBe(true);
  expect(after(1, ['stall']).affords('deviation')).toBe(false);
  expect(after(1, ['deviation']).affords('stall')).toBe(false);
});
