import { test } from 'vitest';
import { FakeRedis, inEveryOrder, spec } from '../../../checker/index.ts';
import { hasNewSeed, runs } from '../../support/samples.ts';
import { expectExplored } from './explored.ts';
import { PER_FAMILY } from './programs.ts';

const about = 'recorded orders';

// This search cannot end early, so the gate affords fewer programs.
test('the recorded orders are explored with snapshots', { timeout: 1_800_000 }, () =>
  expectExplored(
    ({ task }) => {
      const model = inEveryOrder({
        name: 'snapshots',
        world: { db: new FakeRedis() },
        tasks: { task: ({ db }) => task(() => db.get('k')) },
      });
      return spec(model, { about, properties: [] });
    },
    hasNewSeed ? PER_FAMILY : 1,
  ),
);

test('they are explored with a live fake', () =>
  expectExplored(
    ({ task, untilFound }) => {
      const model = inEveryOrder({
        name: 'live',
        world: () => ({ db: { get: async () => null } }),
        tasks: { task: ({ db }) => task(() => db.get()) },
      });
      return spec(model, { about, properties: [untilFound] });
    },
    runs(PER_FAMILY),
    { 'queues 25': ['012435'], 'blocked 24': ['012515'] },
  ));
