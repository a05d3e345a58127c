import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { twoPhaseCommitSpec } from '../../../../oracles/reference/known-systems.ts';
import { withSizeLimits } from '../../../../oracles/reference/size-limits.ts';

const LIMITS = { treeNodes: 12, tableBytes: 500 };

test('memo tables that are cleared all the time change no result, and the model only runs more often', async () => {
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
