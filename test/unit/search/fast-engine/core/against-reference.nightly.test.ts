import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Spec } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import type { SpecSettings } from '../../../../../checker/language/spec/variant.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { raftSpec } from '../../../../../specs/raft.ts';
import {
  expectAgreement,
  expectAgreementOf,
  expectPaths,
  searching,
  withoutCosts,
} from '../../../../oracles/reference/agreement.ts';
import { explore } from '../../../../oracles/reference/explorer.ts';
import {
  incrementingSpec,
  twoPhaseCommitSpec,
} from '../../../../oracles/reference/known-systems.ts';
import { protocolTables } from '../../../../oracles/reference/protocol-tables.ts';
import { FEATURES, featureTables } from '../../../../oracles/reference/random-environments.ts';
import { protocolSpecOf } from '../../../../oracles/reference/random-protocols.ts';
import { systemSpecOf, systemTables } from '../../../../oracles/reference/random-systems.ts';
import { ALL_INPUTS, runs } from '../../../../support/samples.ts';

/** Larger random models are skipped, because the reference engine is slow. */
const MAX_STATES = 400;

/** The same limit for models with a feature of the environment. */
const FEW_STATES = 150;

const specs: fc.Arbitrary<Spec> = fc.oneof(
  protocolTables.map(protocolSpecOf),
  systemTables.map(systemSpecOf),
);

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
    { numRuns: runs(numRuns), ...ALL_INPUTS },
  );

describe('a complete search agrees with the reference engine', () => {
  test('on random protocols', () => expectAgreementOn(protocolTables.map(protocolSpecOf), 50));

  test.each(FEATURES)('on random protocols: %s', (feature) =>
    expectAgreementOn(featureTables(feature).map(protocolSpecOf), 20, FEW_STATES),
  );

  test('on random state-machine models', () =>
    expectAgreementOn(systemTables.map(systemSpecOf), 75));

  const onRaft = (set: SpecSettings, variant?: string) =>
    expectAgreementOf({ ...configure(raftSpec, { variant, set }), violates: undefined });

  test.each([
    ['in any order', { network: 'unordered' }],
    ['in order', { network: 'fifo' }],
  ])('on Raft with two servers: %s', (_, settings) =>
    onRaft({ servers: 2, maxTerm: 1, maxLog: 1, ...settings }),
  );

  test('on Raft with three servers, or with half for a majority', async () => {
    await onRaft({ maxTerm: 1, maxLog: 1, loss: 0, duplication: 0, crash: 0 });
    await onRaft({ servers: 2, inFlight: 2 }, 'wrong-majority');
  });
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
