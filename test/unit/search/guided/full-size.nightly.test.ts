import { describe, expect, test } from 'vitest';
import { inSyncReplicasSpec } from '../../../bench/models/in-sync-replicas.ts';
import { slateSpec } from '../../../bench/models/slate-spec.ts';
import { jsonOf } from './json-of.ts';

describe('full-size designs', { timeout: 900_000 }, () => {
  const LOST_WRITE = [
    '--scope',
    'two writers, gc',
    '--set',
    'writers=3,puts=2,refreshesAfterFence=false',
  ];

  test.each(['1', '2', '3'])(
    'the first chains of seed %s find the lost write of SlateDB',
    async (seed) => {
      const search = ['--strategy', 'guided', '--seed', seed, '--max-states', '1000000'];
      expect(await jsonOf(slateSpec, ...LOST_WRITE, ...search)).toMatchObject({
        outcome: 'violated',
        rounds: 3,
      });
    },
  );

  test.each([
    [LOST_WRITE, slateSpec],
    [['--set', 'awaitsProposed=false'], inSyncReplicasSpec],
    [['--set', 'hasEarlierEpochs=true'], inSyncReplicasSpec],
  ])('the plain command finds a lost write with %j', async (args, design) => {
    const { properties } = await jsonOf(design, ...args, '--max-states', '100000000');
    expect(properties[0]).toMatchObject({ status: 'violated', mayNotBeShortest: true });
  });
});
