import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Spec } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { refinement } from '../../../../oracles/fuzz/families/refinement.ts';
import { createRandomSource } from '../../../../oracles/fuzz/random-source.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { explore } from '../../../../oracles/reference/explorer.ts';
import { protocolTables } from '../../../../oracles/reference/protocol-tables.ts';
import { protocolSpecOf } from '../../../../oracles/reference/random-protocols.ts';
import { systemSpecOf, systemTables } from '../../../../oracles/reference/random-systems.ts';
import { symmetricSpecOf } from '../../../../oracles/reference/symmetric-protocols.ts';
import {
  symmetricSystemOf,
  symmetricSystemTables,
} from '../../../../oracles/reference/symmetric-systems.ts';
import { symmetricTables } from '../../../../oracles/reference/symmetric-tables.ts';
import { runs } from '../../../../support/samples.ts';

/** The search near a trace covers a model of this size, so it must find a shortest counterexample. */
const MAX_STATES = 100;

// `check` replays every path through the reference semantics, and throws if one does not decide its property.
test.each<[string, fc.Arbitrary<Spec>, number]>([
  ['protocols', protocolTables.map(protocolSpecOf), runs(3)],
  ['state-machine models', systemTables.map(systemSpecOf), runs(16)],
  ['refinements', fc.noBias(fc.nat()).map((seed) => refinement(createRandomSource(seed))), runs(4)],
  ['symmetric protocols', symmetricTables.map(symmetricSpecOf), runs(3)],
  ['symmetric state-machine models', symmetricSystemTables.map(symmetricSystemOf), runs(6)],
])(
  'counterexamples of small random %s are shortened to the minimum length',
  async (_, specs, numRuns) => {
    let compared = 0;
    await fc.assert(
      fc.asyncProperty(specs, fc.nat(), async (spec, seed) => {
        const configuration = configure(spec);
        const findings = explore(configuration, MAX_STATES);
        fc.pre(findings !== undefined && findings.states > 3);
        const limits = { states: findings.states >> 1, depth: 50 };
        const before = compared;
        for (const options of [
          searching('dfs', { keepGoing: true, symmetry: true }),
          searching('random', { keepGoing: true, seed, limits }),
        ])
          for (const { name, status, path } of (await checkConfiguration(configuration, options))
            .properties) {
            const least = findings.distances[name];
            expect(path?.removed ?? 1).toBeGreaterThan(0);
            if (status !== 'violated' || least === undefined) continue;
            expect(path?.steps.length).toBe(least);
            compared++;
          }
        // A model without a counterexample does not count as a run.
        fc.pre(compared > before);
      }),
      { numRuns },
    );
    expect(compared).toBeGreaterThanOrEqual(numRuns);
  },
);
