import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import type { Spec } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { symmetricSpecOf } from '../../../oracles/reference/symmetric-protocols.ts';
import { symmetricTables } from '../../../oracles/reference/symmetric-tables.ts';
import { runs } from '../../../support/samples.ts';
import { threeCounters } from './symmetry-overcount.ts';

/** Returns the number of states without reduction. Each orbit has at least one state, and at most one for each permutation. */
async function expectConsistent(spec: Spec, limit: number, options: Partial<SearchOptions> = {}) {
  const all = searching('bfs', { symmetry: true, limits: { states: limit }, ...options });
  const { states, symmetry } = await checkConfiguration(configure(spec), all);
  const { unreduced, group } = symmetry || { unreduced: states, group: 1 };
  expect(unreduced).toBeGreaterThanOrEqual(states);
  expect(unreduced).toBeLessThanOrEqual(states * group);
  return unreduced;
}

test('a search that is cut short counts the orbits of exactly the states that it reports', async () => {
  // The initial state is alone in its orbit, and each of its successors has one of three counters changed.
  expect(await expectConsistent(threeCounters, 4)).toBe(1 + 3 * 3);
});

test('so does a search on disk, also when it resumes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'holds-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const disk = { folder, interval: 0, maxFingerprints: 50 };
  expect(await expectConsistent(threeCounters, 1000, { disk })).toBe(
    await expectConsistent(threeCounters, 1000),
  );
  await expectConsistent(threeCounters, 1000, { disk });
});

test.each(['bfs', 'dfs'] as const)(
  'the counts of random protocols are consistent (%s)',
  (strategy) =>
    fc.assert(
      fc.asyncProperty(symmetricTables, fc.integer({ min: 1, max: 30 }), async (table, limit) => {
        await expectConsistent(symmetricSpecOf(table), limit, { strategy });
      }),
      { numRuns: runs(24) },
    ),
);
