import fc from 'fast-check';
import { expect, test } from 'vitest';
import { anyStep, oneOf, stepsOf } from '../../checker/index.ts';
import type { Subject } from '../../checker/language/model/subject.ts';
import type { Fairness, FairTerm } from '../../checker/language/property/fairness.ts';
import type {
  LivenessKind,
  Predicate,
  Property,
} from '../../checker/language/property/property.ts';
import { type Configuration, configure } from '../../checker/language/spec/configuration.ts';
import type { Spec } from '../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { traceOf } from '../../checker/search/trace/build-trace.ts';
import { replayTrace } from '../../checker/search/trace/replay.ts';
import { ALL_INPUTS } from '../support/samples.ts';
import { searching } from './reference/agreement.ts';
import { statusesOf } from './reference/liveness.ts';
import { protocolTables } from './reference/protocol-tables.ts';
import { protocolSpecOf } from './reference/random-protocols.ts';
import { systemSpecOf, systemTables } from './reference/random-systems.ts';

const MOST_STATES = 40;

/** The data that turns a property of a random model into a liveness property. */
interface Draw {
  readonly kind: LivenessKind;
  readonly trigger: number;
  readonly fairness: readonly Fairness[];
}

const terms = (names: readonly string[], roles: readonly string[]) => {
  const single = fc.constantFrom<FairTerm>(...names, ...roles.map(stepsOf), anyStep);
  const term = fc.oneof(
    { weight: 4, arbitrary: single },
    { weight: 1, arbitrary: fc.tuple(single, single).map((both) => oneOf(...both)) },
  );
  return fc.array(
    fc.record({
      strength: fc.constantFrom('weak', 'strong'),
      terms: fc.uniqueArray(term, {
        minLength: 1,
        maxLength: 3,
        selector: (term) => JSON.stringify(term),
      }),
    }),
    { maxLength: 2 },
  );
};

const draws = (names: readonly string[], roles: readonly string[]): fc.Arbitrary<Draw> =>
  fc.record({
    kind: fc.constantFrom('eventually', 'always-eventually', 'eventually-always', 'leads-to'),
    trigger: fc.nat(5),
    fairness: terms(names, roles),
  });

/** The processes that a predicate is about, as text. */
const subjectsOf = (predicate: Predicate): string =>
  `${predicate.type} ${'role' in predicate ? predicate.role : ''}`;

/** The state predicates of a random spec, turned into liveness properties. */
function withLiveness(spec: Spec, drawn: readonly Draw[]): Configuration {
  const configuration = configure(spec);
  const predicates = configuration.properties
    .filter(({ kind }) => kind === 'invariant' || kind === 'reachable')
    .map(({ predicate }) => predicate);
  const properties = predicates.flatMap((predicate, index): readonly Property<Subject>[] => {
    const { kind, trigger, fairness } = drawn[index % drawn.length]!;
    const other = predicates[trigger % predicates.length]!;
    const matches = other.type === 'state' || subjectsOf(other) === subjectsOf(predicate);
    return [
      {
        ...{ kind, name: `${kind} ${index}`, predicate, fairness },
        ...(kind === 'leads-to' ? { trigger: matches ? other : predicate } : {}),
      },
    ];
  });
  return { ...configuration, properties };
}

async function expectAgreement(configuration: Configuration, seen: Set<string>): Promise<void> {
  const expected = statusesOf(configuration, MOST_STATES);
  fc.pre(expected !== undefined && expected.length > 0);
  const result = await checkConfiguration(configuration, searching('bfs'));
  expect(result.properties.map(({ status }) => status)).toEqual(expected);
  for (const { name, kind, path, reason, fairness } of result.properties) {
    if (path === undefined || reason === undefined) continue;
    const trace = traceOf(configuration, path, { name, kind, reason, fairness });
    expect(replayTrace(trace, configuration)).toEqual({ verdict: 'confirmed', trace });
  }
  for (const status of expected) seen.add(status);
}

/** All possible results. */
const ALL = ['holds', 'undecided', 'violated'];

test('liveness of random protocols agrees with the reference', async () => {
  const seen = new Set<string>();
  const names = ['act0', 'act1', 'deliver', 'receive ping', 'restart', 'loss'];
  const drawn = fc.array(draws(names, ['a']), { minLength: 2, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(protocolTables, drawn, async (table, some) => {
      const known = Object.keys(table.roles.a.actions).length;
      fc.pre(known > 1 && table.roles.a.on.ping !== undefined);
      await expectAgreement(withLiveness(protocolSpecOf(table), some), seen);
    }),
    { numRuns: 250, ...ALL_INPUTS },
  );
  expect([...seen].sort()).toEqual(ALL);
});

test('liveness of random plain systems agrees with the reference', async () => {
  const seen = new Set<string>();
  const drawn = fc.array(draws(['act0', 'act1', 'act2'], []), { minLength: 2, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(systemTables, drawn, async (table, some) => {
      await expectAgreement(withLiveness(systemSpecOf(table), some), seen);
    }),
    { numRuns: 600, ...ALL_INPUTS },
  );
  expect([...seen].sort()).toEqual(ALL);
});

test('a search that is cut short finds only real violations, and never decides that a property holds', async () => {
  const drawn = fc.array(draws(['deliver', 'loss'], ['a']), { minLength: 1, maxLength: 3 });
  const strategies = fc.constantFrom('bfs', 'random');
  const seen = new Set<string>();
  await fc.assert(
    fc.asyncProperty(
      protocolTables,
      drawn,
      fc.nat(20),
      strategies,
      async (table, some, states, strategy) => {
        const configuration = withLiveness(protocolSpecOf(table), some);
        const expected = statusesOf(configuration, MOST_STATES);
        fc.pre(expected !== undefined);
        const limits = strategy === 'random' ? { seconds: 0.05 } : { states };
        const result = await checkConfiguration(configuration, searching(strategy, { limits }));
        fc.pre(!result.complete);
        for (const [index, { status }] of result.properties.entries()) {
          expect(status).not.toBe('holds');
          if (status === 'violated') expect(expected[index]).toBe('violated');
          seen.add(status);
        }
      },
    ),
    { numRuns: 400, ...ALL_INPUTS },
  );
  expect([...seen].sort()).toEqual(['undecided', 'violated']);
});
