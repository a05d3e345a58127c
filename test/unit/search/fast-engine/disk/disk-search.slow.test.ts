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

const kills = fc.array(fc.nat(60), { minLength: 1, maxLength: 4 });

const specs: fc.Arbitrary<Spec> = fc.oneof(
  protocolTables.map(protocolSpecOf),
  systemTables.map(systemSpecOf),
  ...FEATURES.map((feature) => featureTables(feature).map(protocolSpecOf)),
);

const symmetricSpecs: fc.Arbitrary<Spec> = fc.oneof(
  symmetricTables.map(symmetricSpecOf),
  symmetricSystemTables.map(symmetricSystemOf),
);

const RUNS = { numRuns: runs(20), ...ALL_INPUTS };

test('a search on disk finds the same on random models', () =>
  fc.assert(
    fc.asyncProperty(
      specs,
      fc.boolean(),
      fc.integer({ min: 1, max: 200 }),
      (spec, keepGoing, most) =>
        expectSame(() => configure(spec), { keepGoing, limits: { states: 5_000 } }, most),
    ),
    RUNS,
  ));

test('a search on disk finds the same orbits of random models', () =>
  fc.assert(
    fc.asyncProperty(
      symmetricSpecs,
      fc.boolean(),
      fc.integer({ min: 1, max: 200 }),
      (spec, keepGoing, most) =>
        expectSame(
          () => configure(spec),
          { keepGoing, symmetry: true, limits: { states: 5_000 } },
          most,
        ),
    ),
    RUNS,
  ));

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

test('a killed search continues, and gives the same result, on random models', () =>
  fc.assert(
    fc.asyncProperty(
      ...([specs, kills, fc.boolean(), fc.integer({ min: 1, max: 300 })] as const),
      (spec, kills, keepGoing, most) =>
        expectSameAfterKills(
          () => configure(spec),
          { keepGoing, limits: { states: 5_000 } },
          most,
          kills,
        ),
    ),
    RUNS,
  ));

test('a killed search continues, and finds the same orbits, on random models', () =>
  fc.assert(
    fc.asyncProperty(
      ...([symmetricSpecs, kills, fc.boolean(), fc.integer({ min: 1, max: 300 })] as const),
      (spec, kills, keepGoing, most) =>
        expectSameAfterKills(
          () => configure(spec),
          { keepGoing, symmetry: true, limits: { states: 5_000 } },
          most,
          kills,
        ),
    ),
    RUNS,
  ));

test('a killed search continues, and gives the same result, with rising numbers', () =>
  fc.assert(
    fc.asyncProperty(
      ...([risingTables, kills, fc.boolean(), fc.integer({ min: 1, max: 300 })] as const),
      (table, kills, symmetry, most) =>
        expectSameAfterKills(
          () => configure(risingSpecOf(table)),
          { keepGoing: true, symmetry, limits: { states: 5_000 } },
          most,
          kills,
        ),
    ),
    RUNS,
  ));
