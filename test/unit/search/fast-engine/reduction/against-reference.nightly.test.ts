import fc from 'fast-check';
import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import type { Spec } from '../../../../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { raftSpec } from '../../../../../specs/raft.ts';
import { expectAgreement, searching } from '../../../../oracles/reference/agreement.ts';
import { explore, exploreOrbits } from '../../../../oracles/reference/explorer.ts';
import { FEATURES } from '../../../../oracles/reference/random-environments.ts';
import { symmetricSpecOf } from '../../../../oracles/reference/symmetric-protocols.ts';
import {
  symmetricSystemOf,
  symmetricSystemTables,
} from '../../../../oracles/reference/symmetric-systems.ts';
import {
  symmetricFeatureTables,
  symmetricTables,
} from '../../../../oracles/reference/symmetric-tables.ts';
import { ALL_INPUTS, runs } from '../../../../support/samples.ts';
import type { Settings } from '../../../../support/spaces.ts';
import { leasesSpec } from '../../semantics/leases.ts';

/** Larger random models are skipped, because the reference engine is slow. */
const MAX_STATES = 300;

/** Compares a search with symmetry with the reference engine, with and without reduction. */
async function expectOrbits(
  configuration: ReturnType<typeof configure>,
  most = Infinity,
): Promise<void> {
  const all = explore(configuration, most);
  fc.pre(all !== undefined);
  const orbits = exploreOrbits(configuration);
  if (orbits === undefined) throw new Error('there are no more orbits than states');
  // Reduction changes neither verdicts nor distances.
  expect(orbits.distances).toEqual(all.distances);
  expect(orbits.depth).toBe(all.depth);
  await expectAgreement(configuration, orbits, { symmetry: true });
  const reduced = searching('bfs', { symmetry: true, keepGoing: true });
  const { symmetry } = await checkConfiguration(configuration, reduced);
  if (symmetry !== false) expect(symmetry.unreduced).toBe(all.states);
}

const expectOrbitsOn = (specs: fc.Arbitrary<Spec>, numRuns: number): Promise<void> =>
  fc.assert(
    fc.asyncProperty(specs, (spec) => expectOrbits(configure(spec), MAX_STATES)),
    { numRuns: runs(numRuns / 2), ...ALL_INPUTS },
  );

test('a search of random symmetric protocols finds one state for each orbit', () =>
  expectOrbitsOn(symmetricTables.map(symmetricSpecOf), 30));

test.each(FEATURES)(
  'a search of random symmetric protocols with %s finds one state for each orbit',
  (feature) => expectOrbitsOn(symmetricFeatureTables(feature).map(symmetricSpecOf), 8),
);

test('a search of random symmetric systems finds one state for each orbit', () =>
  expectOrbitsOn(symmetricSystemTables.map(symmetricSystemOf), 30));

test('a search of Raft finds one state for each orbit', () =>
  expectOrbits(configure(raftSpec, { set: { maxTerm: 1, maxLog: 1, inFlight: 1, crash: 0 } })));

test.each<Settings>([{ partition: 1 }, { jump: 1, pause: 1 }, { byzantine: 1 }])(
  'leases of three clients have as many states as orbits, with %o',
  (faults) => expectOrbits(configure(leasesSpec, { set: { clients: 3, inFlight: 1, ...faults } })),
);
