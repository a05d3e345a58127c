import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type Configuration,
  configure,
} from '../../../../../checker/language/spec/configuration.ts';
import type { Spec } from '../../../../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { openFolder } from '../../../../../checker/search/fast-engine/disk/open-folder.ts';
import { paxosSpec } from '../../../../../specs/paxos.ts';
import { raftSpec } from '../../../../../specs/raft.ts';
import { twoPhaseCommitSpec } from '../../../../bench/models/two-phase-commit.ts';
import { protocolTables } from '../../../../oracles/reference/protocol-tables.ts';
import { FEATURES, featureTables } from '../../../../oracles/reference/random-environments.ts';
import { protocolSpecOf } from '../../../../oracles/reference/random-protocols.ts';
import { systemSpecOf, systemTables } from '../../../../oracles/reference/random-systems.ts';
import { risingSpecOf, risingTables } from '../../../../oracles/reference/rising-protocols.ts';
import { symmetricSpecOf } from '../../../../oracles/reference/symmetric-protocols.ts';
import {
  symmetricSystemOf,
  symmetricSystemTables,
} from '../../../../oracles/reference/symmetric-systems.ts';
import { symmetricTables } from '../../../../oracles/reference/symmetric-tables.ts';
import { ALL_INPUTS, runs } from '../../../../support/samples.ts';
import { expectSame, expectSameAfterKills, newFolder } from './same-as-in-memory.ts';

/** Settings with so many processes that keys need folds. */
const MANY = { proposers: 5, acceptors: 5, learners: 3, inFlight: 8, maxBallot: 5 };

test.each([
  ['Raft', raftSpec, undefined, { maxTerm: 1, maxLog: 1, loss: 0, duplication: 0 }, false],
  ['Raft, orbits', raftSpec, undefined, { maxTerm: 1, maxLog: 1 }, true],
  ['Raft that forgets votes, orbits', raftSpec, 'vote-not-durable', {}, true],
  ['two-phase commit, orbits', twoPhaseCommitSpec, undefined, { managers: 6 }, true],
  ['Paxos', paxosSpec, undefined, {}, false],
  ['Paxos of many, whose keys are folded', paxosSpec, undefined, MANY, false],
] as const)(
  'a search that is killed goes on, and finds the same, on %s',
  (_, spec, variant, settings, symmetry) =>
    expectSameAfterKills(
      () => configure(spec, { variant, set: settings }),
      { symmetry, limits: { states: 20_000 } },
      4_000,
      [40, 200, 0, 500, 100],
    ),
);

test('a larger search on disk finds the same', () =>
  expectSame(() => configure(twoPhaseCommitSpec, { set: { managers: 7 } }), {}, 50_000));

/** The last checkpoint of a complete search. */
async function stored(configuration: Configuration, symmetry: boolean, maxFingerprints?: number) {
  const disk = { folder: newFolder(), interval: 0, ...(maxFingerprints && { maxFingerprints }) };
  const options = {
    strategy: 'bfs',
    purpose: 'engine test',
    seed: 0,
    limits: {},
    keepGoing: true,
    symmetry,
    disk,
  } as const;
  await checkConfiguration(configuration, options);
  const folder = await openFolder(configuration, options);
  folder?.close();
  return folder?.saved;
}

test.each([
  ['Raft', raftSpec, { maxTerm: 1, maxLog: 1, loss: 0, duplication: 0 }, false],
  ['Raft, orbits', raftSpec, { maxTerm: 1, maxLog: 1 }, true],
  ['Paxos', paxosSpec, {}, false],
] as const)(
  'what is stored does not depend on what was forgotten: %s',
  async (_, spec, settings, symmetry) => {
    const whole = await stored(configure(spec, { set: settings }), symmetry);
    expect(whole?.at).toBeGreaterThan(500);
    expect(await stored(configure(spec, { set: settings }), symmetry, 100)).toEqual(whole);
  },
);

test.each<[string, fc.Arbitrary<Spec>]>([
  [
    'models',
    fc.oneof(
      protocolTables.map(protocolSpecOf),
      systemTables.map(systemSpecOf),
      ...FEATURES.map((feature) => featureTables(feature).map(protocolSpecOf)),
    ),
  ],
  [
    'symmetric models',
    fc.oneof(symmetricTables.map(symmetricSpecOf), symmetricSystemTables.map(symmetricSystemOf)),
  ],
  ['protocols with rising numbers', risingTables.map(risingSpecOf)],
])('a killed search continues, and gives the same result, on random %s', (_, specs) =>
  fc.assert(
    fc.asyncProperty(
      specs,
      fc.record({ keepGoing: fc.boolean(), symmetry: fc.boolean() }),
      fc.integer({ min: 1, max: 300 }),
      fc.array(fc.nat(60), { minLength: 1, maxLength: 4 }),
      (spec, options, most, kills) =>
        expectSameAfterKills(
          () => configure(spec),
          { ...options, limits: { states: 5_000 } },
          most,
          kills,
        ),
    ),
    { numRuns: runs(15), ...ALL_INPUTS },
  ),
);
