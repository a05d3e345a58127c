import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { check } from '../../../../../checker/search/check.ts';
import { expectAgreement, searching } from '../../../../reference/agreement.ts';
import { explore } from '../../../../reference/explorer.ts';
import { twoPhaseCommitSpec } from '../../../../reference/known-systems.ts';
import { collectionSpecOf, collectionTables } from '../../../../reference/random-collections.ts';

const limits = vi.hoisted(() => ({ MAX_TREE_NODES: 12, MAX_TABLE_BYTES: 500 }));
vi.mock('../../../../../checker/search/engine/fast/memo/memo-limits.ts', () => limits);

test('memo tables that are cleared all the time change no result', { timeout: 120_000 }, () =>
  fc.assert(
    fc.asyncProperty(collectionTables, fc.constantFrom('fast', 'plain'), async (table, engine) => {
      const configuration = configure(collectionSpecOf(table));
      const findings = explore(configuration, 200);
      fc.pre(findings !== undefined);
      await expectAgreement(configuration, findings, { engine });
    }),
    { numRuns: 12 },
  ),
);

test('with symmetry too; the model only runs more often', async () => {
  const searched = () =>
    check(configure(twoPhaseCommitSpec), searching('bfs', { symmetry: true, keepGoing: true }));
  const cleared = await searched();
  Object.assign(limits, { MAX_TREE_NODES: Infinity, MAX_TABLE_BYTES: Infinity });
  const { states, transitions, actions, symmetry, modelRuns = 0 } = await searched();
  expect(cleared).toMatchObject({ states, transitions, actions, symmetry });
  expect(cleared.modelRuns).toBeGreaterThan(modelRuns);
});
