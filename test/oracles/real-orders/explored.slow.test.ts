import { test } from 'vitest';
import { FakeRedis, inEveryOrder, spec } from '../../../checker/index.ts';
import { hasNewSeed, runs, SEED } from '../../support/samples.ts';
import { expectExplored } from './explored.ts';
import { PER_FAMILY } from './programs.ts';

const about = 'recorded orders';

const SLICES = 20;

// This search cannot end early, so the gate affords one program of each family, and a new seed chooses one slice of them.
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
    (number) => (hasNewSeed ? number % SLICES === SEED % SLICES : number === 1),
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
    (number) => number <= runs(PER_FAMILY),
    { 'queues 25': ['012435'], 'blocked 24': ['012515'] },
  ));
