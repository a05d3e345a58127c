import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test, vi } from 'vitest';
import {
  type Configuration,
  configure,
} from '../../../../../checker/language/spec/configuration.ts';
import type { Spec } from '../../../../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { CheckResult, SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { openFolder } from '../../../../../checker/search/fast-engine/disk/open-folder.ts';
import { paxosSpec } from '../../../../../specs/paxos.ts';
import { raftSpec } from '../../../../../specs/raft.ts';
import { twoPhaseCommitSpec } from '../../../../bench/models/two-phase-commit.ts';
import { protocolTables } from '../../../../oracles/reference/protocol-tables.ts';
import { FEATURES, featureTables } from '../../../../oracles/reference/random-environments.ts';
import { protocolSpecOf } from '../../../../oracles/reference/random-protocols.ts';
import { systemSpecOf, systemTables } from '../../../../oracles/reference/random-systems.ts';
import { risingSpecOf, risingTables } from '../../../../oracles/reference/rising-protocols.ts';
import { ALL_INPUTS, runs } from '../../../../oracles/reference/runs.ts';
import { symmetricSpecOf } from '../../../../oracles/reference/symmetric-protocols.ts';
import {
  symmetricSystemOf,
  symmetricSystemTables,
} from '../../../../oracles/reference/symmetric-systems.ts';
import { symmetricTables } from '../../../../oracles/reference/symmetric-tables.ts';

// These searches write thousands of checkpoints, and the machine does not crash, so nothing needs to wait for the disk.
vi.mock(import('node:fs'), async (original) => ({ ...(await original()), fsyncSync() {} }));

const home = mkdtempSync(join(tmpdir(), 'holds-disk-'));
afterAll(() => rmSync(home, { recursive: true }));
let folders = 0;
const newFolder = (): string => join(home, `${++folders}`);

/** The result of a search, without the parts that depend on the machine. */
async function foundBy(configuration: Configuration, options: Partial<SearchOptions>) {
  const result: CheckResult = await checkConfiguration(configuration, {
    strategy: 'bfs',
    purpose: 'engine test',
    seed: 0,
    limits: {},
    ...options,
  });
  const {
    seconds: _,
    bytesPerState: __,
    modelRuns: ____,
    hotFunction: _______,
    hotReason: __________,
    restored: _____,
    // A resumed search observes only some calls of the model.
    findings: ________,
    refuted: _________,
    ...others
  } = result;
  // A continued search only reports the last depths.
  const { levels: ______, ...rest } = others;
  return rest;
}

/** Expects a search on disk that often forgets keys, and a second one that only reads its folder, to give the result of a search in memory. */
async function expectSame(
  configuration: () => Configuration,
  options: Partial<SearchOptions>,
  maxFingerprints: number,
) {
  const expected = await foundBy(configuration(), options);
  const disk = { folder: newFolder(), maxFingerprints, interval: 0 };
  expect(await foundBy(configuration(), { ...options, disk })).toEqual(expected);
  expect(await foundBy(configuration(), { ...options, disk })).toEqual(expected);
}

/** Settings with so many processes that keys need folds. */
const MANY = { proposers: 5, acceptors: 5, learners: 3, inFlight: 8, maxBallot: 5 };

class Killed extends Error {}

/** Searches on disk until the search has yielded `turns` times, and leaves the folder as it is then. */
async function searchUntilKilled(
  configuration: Configuration,
  options: SearchOptions,
  turns: number,
): Promise<void> {
  let left = turns;
  const onSlice = () => {
    if (--left < 0) throw new Killed();
  };
  try {
    await checkConfiguration(configuration, { ...options, onSlice });
  } catch (error) {
    if (!(error instanceof Killed)) throw error;
  }
}

/** Expects a search that is killed again and again to give the same result as one that is not. */
async function expectSameAfterKills(
  configuration: () => Configuration,
  options: Partial<SearchOptions>,
  maxFingerprints: number,
  kills: readonly number[],
) {
  const expected = await foundBy(configuration(), options);
  const disk = { folder: newFolder(), maxFingerprints, interval: 0 };
  const all = {
    strategy: 'bfs',
    seed: 0,
    purpose: 'engine test',
    limits: {},
    ...options,
    disk,
  } as const;
  for (const turns of kills) await searchUntilKilled(configuration(), all, turns);
  expect(await foundBy(configuration(), all)).toEqual(expected);
}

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

const RUNS = { numRuns: runs(40), ...ALL_INPUTS };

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

test.each([
  ['Raft', raftSpec, undefined, { maxTerm: 1, maxLog: 1, loss: 0, duplication: 0 }, false],
  ['Raft, orbits', raftSpec, undefined, { maxTerm: 1, maxLog: 1 }, true],
  ['Raft that forgets votes', raftSpec, 'vote-not-durable', {}, false],
  ['Raft that forgets votes, orbits', raftSpec, 'vote-not-durable', {}, true],
  ['two-phase commit', twoPhaseCommitSpec, undefined, { managers: 6 }, false],
  ['two-phase commit, orbits', twoPhaseCommitSpec, undefined, { managers: 6 }, true],
  ['Paxos', paxosSpec, undefined, {}, false],
  ['Paxos of many, whose keys are folded', paxosSpec, undefined, MANY, false],
] as const)(
  'a search on disk finds the same on %s',
  { tags: ['nightly'] },
  (_, spec, variant, settings, symmetry) =>
    expectSame(
      () => configure(spec, { variant, set: settings }),
      { symmetry, limits: { states: 20_000 } },
      4_000,
    ),
);

test.each([
  ['Raft', raftSpec, undefined, { maxTerm: 1, maxLog: 1, loss: 0, duplication: 0 }, false],
  ['Raft, orbits', raftSpec, undefined, { maxTerm: 1, maxLog: 1 }, true],
  ['Raft that forgets votes, orbits', raftSpec, 'vote-not-durable', {}, true],
  ['two-phase commit, orbits', twoPhaseCommitSpec, undefined, { managers: 6 }, true],
  ['Paxos', paxosSpec, undefined, {}, false],
  ['Paxos of many, whose keys are folded', paxosSpec, undefined, MANY, false],
] as const)(
  'a search that is killed goes on, and finds the same, on %s',
  { tags: ['nightly'] },
  (_, spec, variant, settings, symmetry) =>
    expectSameAfterKills(
      () => configure(spec, { variant, set: settings }),
      { symmetry, limits: { states: 20_000 } },
      4_000,
      [40, 200, 0, 500, 100],
    ),
);

test('a larger search on disk finds the same', { tags: ['nightly'] }, () =>
  expectSame(() => configure(twoPhaseCommitSpec, { set: { managers: 7 } }), {}, 50_000),
);
