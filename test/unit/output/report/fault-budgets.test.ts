import { expect, test } from 'vitest';
import { faultBudgets } from '../../../../checker/output/display/fault-budgets.ts';

test.each([
  [{ network: 'unordered', duplication: 1 }, 'up to 1 duplicate delivery'],
  [{ network: 'fifo', duplication: 3 }, 'up to 3 adjacent duplicates'],
  [{ network: 'fifo', duplication: 'unlimited' }, 'any number of adjacent duplicates'],
  [{ network: 'fifo', jump: 1 }, 'up to 1 forward jump of timers'],
])('%j is described as %s', (parameters, text) => {
  expect(faultBudgets({ parameters })).toEqual([text]);
});
