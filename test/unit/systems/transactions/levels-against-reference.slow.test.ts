import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkTransactions } from '../../../../checker/systems/transactions/check-transactions.ts';
import { LEVELS } from '../../../../checker/systems/transactions/levels.ts';
import { runs } from '../../../support/samples.ts';
import { isAllowed } from './brute-force-isolation.ts';
import { histories } from './random-histories.ts';

const RUNS = runs(8000);

test('each level holds exactly if a brute-force search finds an order that it allows', {
  timeout: 600_000,
}, () => {
  const counts: Record<string, number> = {};
  fc.assert(
    fc.property(histories, (history) => {
      for (const level of LEVELS) {
        const { outcome } = checkTransactions(history, level);
        if (outcome !== 'inconclusive')
          expect([level, outcome]).toEqual([
            level,
            isAllowed(history, level) ? 'holds' : 'violated',
          ]);
        counts[`${level} ${outcome}`] = (counts[`${level} ${outcome}`] ?? 0) + 1;
      }
    }),
    { numRuns: RUNS },
  );
  // No read was answered.
  const undecided = counts['read committed inconclusive'] ?? 0;
  expect(undecided).toBeLessThan(RUNS / 10);
  for (const level of LEVELS) {
    expect(counts[`${level} violated`]).toBeGreaterThan(RUNS / 100);
    expect(counts[`${level} inconclusive`]).toBe(undecided);
  }
});
