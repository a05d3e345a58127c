import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { behaviour, type Spec, spec, stepInvariant, system } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import type { SpecSettings } from '../../../../../checker/language/spec/variant.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { raftSpec } from '../../../../../specs/raft.ts';
import {
  expectAgreement,
  expectAgreementOf,
  expectPaths,
  expectShortestPaths,
  searching,
  withoutCosts,
} from '../../../../oracles/reference/agreement.ts';
import { explore } from '../../../../oracles/reference/explorer.ts';
import {
  incrementingSpec,
  jugsSpec,
  terminationOnRingSpec,
  twoPhaseCommitSpec,
} from '../../../../oracles/reference/known-systems.ts';
import {
  type ProtocolTable,
  protocolTables,
} from '../../../../oracles/reference/protocol-tables.ts';
import { FEATURES, featureTables } from '../../../../oracles/reference/random-environments.ts';
import { propertiesOfProcesses } from '../../../../oracles/reference/random-properties.ts';
import { protocolSpecOf } from '../../../../oracles/reference/random-protocols.ts';
import { systemSpecOf, systemTables } from '../../../../oracles/reference/random-systems.ts';
import { ALL_INPUTS, hasNewSeed, runs } from '../../../../support/samples.ts';

/** Larger random models are skipped, because the reference engine is slow. */
const MAX_STATES = 400;

/** The same limit for models with a feature of the environment. */
const FEW_STATES = 150;

const specs: fc.Arbitrary<Spec> = fc.oneof(
  protocolTables.map(protocolSpecOf),
  systemTables.map(systemSpecOf),
);

/** Protocols whose properties read local states alone. */
const ofProcesses = (tables: fc.Arbitrary<ProtocolTable>): fc.Arbitrary<Spec> =>
  fc
    .tuple(tables, propertiesOfProcesses)
    .map(([table, properties]) => protocolSpecOf({ ...table, properties }));

/** Searches random models with both engines, and compares the results. */
const expectAgreementOn = (
  models: fc.Arbitrary<Spec>,
  numRuns: number,
  most = MAX_STATES,
): Promise<void> =>
  fc.assert(
    fc.asyncProperty(models, async (spec) => {
      const configuration = configure(spec);
      const findings = explore(configuration, most);
      fc.pre(findings !== undefined);
      await expectAgreement(configuration, findings);
    }),
    { numRuns: runs(numRuns / 2), ...ALL_INPUTS },
  );

describe('a complete search agrees with the reference engine', () => {
  test('on random protocols', () => expectAgreementOn(protocolTables.map(protocolSpecOf), 100));

  test.each(FEATURES)('on random protocols: %s', (feature) =>
    expectAgreementOn(featureTables(feature).map(protocolSpecOf), 60, FEW_STATES),
  );

  // For such properties the search skips transitions that change no local state.
  test('on random protocols whose properties read local states alone', () =>
    expectAgreementOn(ofProcesses(protocolTables), 100));

  test.each(['pause', 'jump', 'byzantine', 'drift'] as const)(
    'on random protocols whose properties read local states alone: %s',
    (feature) => expectAgreementOn(ofProcesses(featureTables(feature)), 60, FEW_STATES),
  );

  test('on random state-machine models', () =>
    expectAgreementOn(systemTables.map(systemSpecOf), 150));

  test.each([jugsSpec, incrementingSpec, twoPhaseCommitSpec, terminationOnRingSpec])(
    'on $name',
    (spec) => expectAgreementOf(configure(spec)),
  );

  const onRaft = (set: SpecSettings, variant?: string) =>
    expectAgreementOf({ ...configure(raftSpec, { variant, set }), violates: undefined });

  test.each([
    ['in any order', { network: 'unordered' }],
    ['in order', { network: 'fifo' }],
  ])('on Raft with two servers: %s', (_, settings) =>
    onRaft({ servers: 2, maxTerm: 1, maxLog: 1, ...settings }),
  );

  test.runIf(hasNewSeed)(
    'on Raft with three servers, or with half for a majority',
    { tags: ['full'] },
    async () => {
      await onRaft({ maxTerm: 1, maxLog: 1, loss: 0, duplication: 0, crash: 0 });
      await onRaft({ servers: 2, inFlight: 2 }, 'wrong-majority');
    },
  );
});

test('the depth counts only transitions to new states, also if another transition decides a property', async () => {
  const countdown = system({
    name: 'countdown',
    define: () => behaviour([{ at: 0 }, { at: 1 }], { down: ({ at }) => at > 0 && { at: at - 1 } }),
  });
  const falling = spec(countdown, {
    about: 'both states are initial ones',
    properties: [stepInvariant('it never falls', (before, after) => after.at >= before.at)],
  });
  const result = await checkConfiguration(
    configure(falling),
    searching('bfs', { keepGoing: true }),
  );
  expect(result.properties[0]?.path?.steps).toHaveLength(1);
  expect(result.depth).toBe(0);
});

test('a search that ends at the first violation finds a shortest path', async () => {
  await fc.assert(
    fc.asyncProperty(specs, async (spec) => {
      const configuration = configure(spec);
      const findings = explore(configuration, MAX_STATES);
      fc.pre(findings !== undefined);
      const result = await checkConfiguration(configuration, searching('bfs'));
      const isViolated = result.properties.some(({ status }) => status === 'violated');
      expect(result.complete).toBe(!isViolated);
      expectPaths(result);
      expectShortestPaths(result, findings);
    }),
    { numRuns: runs(30), ...ALL_INPUTS },
  );
});

test('two searches give the same result, path by path', async () => {
  await fc.assert(
    fc.asyncProperty(specs, fc.constantFrom('bfs', 'dfs'), async (spec, strategy) => {
      const run = () =>
        checkConfiguration(
          configure(spec),
          searching(strategy, { limits: { states: MAX_STATES } }),
        );
      expect(withoutCosts(await run())).toEqual(withoutCosts(await run()));
    }),
    { numRuns: runs(30), ...ALL_INPUTS },
  );
});

describe('random walks', () => {
  test('find only states that the reference engine finds, and are never complete', async () => {
    await fc.assert(
      fc.asyncProperty(specs, fc.integer(), async (spec, seed) => {
        const configuration = configure(spec);
        const limits = { states: 20, seconds: 0.1, depth: 30 };
        const result = await checkConfiguration(
          configuration,
          searching('random', { seed, limits }),
        );
        expect(result.complete).toBe(false);
        expect(result.outcome).not.toBe('holds');
        for (const { status } of result.properties)
          expect(['violated', 'reached', 'undecided']).toContain(status);
        expectPaths(result);
      }),
      { numRuns: runs(30), ...ALL_INPUTS },
    );
  });

  test('are the same for the same seed', async () => {
    const walk = (seed: number) =>
      checkConfiguration(
        configure(twoPhaseCommitSpec),
        searching('random', { seed, limits: { states: 40 } }),
      ).then(withoutCosts);
    expect(await walk(7)).toEqual(await walk(7));
    expect(await walk(7)).not.toEqual(await walk(8));
  });

  test('find a lost update', async () => {
    const configuration = configure(incrementingSpec);
    const result = await checkConfiguration(configuration, searching('random'));
    expect(result).toMatchObject({ outcome: 'violated', complete: false, stopped: undefined });
    expectPaths(result);
  });
});
