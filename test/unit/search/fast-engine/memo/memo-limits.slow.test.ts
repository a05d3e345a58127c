import fc from 'fast-check';
import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { expectAgreement, searching } from '../../../../oracles/reference/agreement.ts';
import { explore } from '../../../../oracles/reference/explorer.ts';
import { twoPhaseCommitSpec } from '../../../../oracles/reference/known-systems.ts';
import {
  collectionSpecOf,
  collectionTables,
} from '../../../../oracles/reference/random-collections.ts';
import { withSizeLimits } from '../../../../oracles/reference/size-limits.ts';

const LIMITS = { treeNodes: 12, tableBytes: 500 };

test('memo tables that are cleared all the time change no result', { timeout: 120_000 }, () =>
  fc.assert(
    fc.asyncProperty(collectionTables, fc.constantFrom('fast', 'plain'), async (table, engine) => {
      const configuration = configure(collectionSpecOf(table));
      const findings = explore(configuration, 200);
      fc.pre(findings !== undefined);
      await withSizeLimits(LIMITS, () => expectAgreement(configuration, findings, { engine }));
    }),
    { numRuns: 12 },
  ),
);

test('with symmetry too; the model only runs more often', async () => {
  const searched = () =>
    checkConfiguration(
      configure(twoPhaseCommitSpec),
      searching('bfs', { symmetry: true, keepGoing: true }),
    );
  const cleared = await withSizeLimits(LIMITS, searched);
  const { states, transitions, actions, symmetry, modelRuns = 0 } = await searched();
  expect(cleared).toMatchObject({ states, transitions, actions, symmetry });
  expect(cleared.modelRuns).toBeGreaterThan(modelRuns);
});
