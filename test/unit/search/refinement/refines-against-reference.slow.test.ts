import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Spec } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { expectAgreement, expectAgreementOf } from '../../../oracles/reference/agreement.ts';
import { explore } from '../../../oracles/reference/explorer.ts';
import {
  refiningProtocols,
  refiningSystems,
} from '../../../oracles/reference/random-refinements.ts';
import { ALL_INPUTS, hasNewSeed, runs } from '../../../support/samples.ts';
import { clockSpec, countingSpec, tokenSpec } from './refinements.ts';

/** Larger random models are skipped, because the reference engine is slow. */
const MOST_STATES = 400;

/** Checks random pairs of a model and an abstract system with both engines. Counts the results of the refinements. */
async function statusesOf(models: fc.Arbitrary<Spec>, numRuns: number) {
  const counts = { holds: 0, violated: 0, 'violated at the start': 0 };
  await fc.assert(
    fc.asyncProperty(models, async (spec) => {
      const configuration = configure(spec);
      const findings = explore(configuration, MOST_STATES);
      fc.pre(findings !== undefined);
      await expectAgreement(configuration, findings);
      for (const { name } of configuration.properties) {
        const distance = findings.distances[name];
        if (distance === undefined) counts.holds++;
        else counts[distance === 0 ? 'violated at the start' : 'violated']++;
      }
    }),
    { numRuns: runs(numRuns / 2), ...ALL_INPUTS },
  );
  return counts;
}

test.each([
  ['plain systems', refiningSystems, 100],
  ['protocols', refiningProtocols, 200],
] as const)('refinements of random %s agree with the naive check', async (_, models, runs) => {
  const counts = await statusesOf(models, runs);
  // The models drawn show all three; a few of them need not.
  if (hasNewSeed) for (const count of Object.values(counts)) expect(count).toBeGreaterThan(0);
});

test.each([
  ['clock', undefined, clockSpec],
  ['clock', 'skips an hour', clockSpec],
  ['clock', 'starts late', clockSpec],
  ['token passing', undefined, tokenSpec],
  ['token passing', 'loss', tokenSpec],
  ['token passing', 'duplication', tokenSpec],
  ['counting', undefined, countingSpec],
  ['counting', 'leaps', countingSpec],
])('the refinement of %s, variant %s, agrees with the reference engine', (_, variant, spec) =>
  expectAgreementOf({ ...configure(spec, { variant }), violates: undefined }),
);
