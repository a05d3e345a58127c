import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Fairness } from '../../checker/language/property/fairness.ts';
import type { LivenessKind } from '../../checker/language/property/property.ts';
import { type Configuration, configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { traceOf } from '../../checker/search/trace/build-trace.ts';
import { replayTrace } from '../../checker/search/trace/replay.ts';
import { ALL_INPUTS } from '../support/samples.ts';
import { expectAgreement, searching } from './reference/agreement.ts';
import { explore, exploreShifted } from './reference/explorer.ts';
import { statusesOf } from './reference/liveness.ts';
import {
  clockTables,
  type RisingTable,
  risingSpecOf,
  risingTables,
} from './reference/rising-protocols.ts';

const MOST_STATES = 300;

test.each([
  ['rising numbers', risingTables, 60],
  ['clocks', clockTables, 13],
])(
  'random protocols with %s have one state for each class of shifted states',
  (_, tables, numRuns) =>
    fc.assert(
      fc.asyncProperty(tables, async (table) => {
        const configuration = configure(risingSpecOf(table));
        const findings = exploreShifted(configuration, MOST_STATES);
        fc.pre(findings !== undefined);
        await expectAgreement(configuration, findings);
        if (table.symmetric) {
          const orbits = exploreShifted(configuration, MOST_STATES, true);
          await expectAgreement(configuration, orbits ?? findings, { symmetry: true });
        }
      }),
      { numRuns, ...ALL_INPUTS },
    ),
);

test('random protocols with clocks have the states of the reference engine', () =>
  fc.assert(
    fc.asyncProperty(clockTables, async (table) => {
      const configuration = configure(risingSpecOf(table), { set: { rising: false } });
      const findings = explore(configuration, MOST_STATES);
      fc.pre(findings !== undefined);
      await expectAgreement(configuration, findings);
    }),
    { numRuns: 13, ...ALL_INPUTS },
  ));

test('properties have the same results with and without normalisation', () =>
  fc.assert(
    fc.asyncProperty(risingTables, async (table) => {
      const modulo = configure(risingSpecOf(table));
      fc.pre(exploreShifted(modulo, MOST_STATES) !== undefined);
      const all = searching('bfs', { keepGoing: true });
      const [shifted, absolute] = await Promise.all([
        checkConfiguration(modulo, all),
        checkConfiguration(configure(risingSpecOf(table), { set: { rising: false } }), all),
      ]);
      for (const [index, { status, path }] of absolute.properties.entries()) {
        if (path === undefined) continue;
        expect(shifted.properties[index]?.status).toBe(status);
        expect(shifted.properties[index]?.path?.steps.length).toBeLessThanOrEqual(
          path.steps.length,
        );
      }
    }),
    { numRuns: 40, ...ALL_INPUTS },
  ));

/** The data that turns a predicate of a random spec into a liveness property. */
interface Draw {
  readonly kind: LivenessKind;
  readonly fairness: readonly Fairness[];
}

const terms = (strength: Fairness['strength'], ...names: readonly string[]) =>
  fc
    .uniqueArray(fc.constantFrom(...names), { minLength: 1, maxLength: 3 })
    .map((some): Fairness => ({ strength, terms: some }));

/** Without strong fairness of messages, for which the oracle is wrong: it reuses numbers. Other tests cover it by hand. */
const draws: fc.Arbitrary<Draw> = fc.record({
  kind: fc.constantFrom('eventually', 'always-eventually', 'eventually-always'),
  fairness: fc
    .tuple(terms('weak', 'deliver', 'receive m', 'loss', 'act0'), terms('strong', 'act0', 'act1'))
    .map((both) => both),
});

function withLiveness(table: RisingTable, drawn: readonly Draw[]): Configuration {
  const configuration = configure(risingSpecOf(table));
  const predicates = configuration.properties
    .filter(({ kind }) => kind === 'invariant' || kind === 'reachable')
    .map(({ predicate }) => predicate);
  return {
    ...configuration,
    properties: predicates.map((predicate, index) => {
      // There is at least one.
      const { kind, fairness } = drawn[index % drawn.length]!;
      return { kind, name: `${kind} ${index}`, predicate, fairness };
    }),
  };
}

test('liveness of random protocols agrees with an oracle that reuses numbers', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.asyncProperty(
      risingTables,
      fc.array(draws, { minLength: 2, maxLength: 4 }),
      async (table, drawn) => {
        const configuration = withLiveness(table, drawn);
        const expected = statusesOf(configuration, 160, table.spread + 3);
        fc.pre(expected !== undefined);
        const result = await checkConfiguration(configuration, searching('bfs'));
        expect(result.properties.map(({ status }) => status)).toEqual(expected);
        for (const { name, kind, path, reason, fairness, rises } of result.properties) {
          if (path === undefined || reason === undefined) continue;
          const trace = traceOf(configuration, path, { name, kind, reason, fairness, rises });
          expect(replayTrace(trace, configuration)).toEqual({ verdict: 'confirmed', trace });
          if (rises !== undefined) seen.add('rises');
        }
        for (const status of expected) seen.add(status);
      },
    ),
    { numRuns: 150, ...ALL_INPUTS },
  );
  expect([...seen].sort()).toEqual(['holds', 'rises', 'undecided', 'violated']);
});
