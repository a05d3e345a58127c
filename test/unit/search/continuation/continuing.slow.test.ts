import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  deadlockFree,
  eventually,
  formula,
  invariant,
  leadsTo,
  type Property,
  reachable,
  refines,
  spec,
  stepInvariant,
  system,
} from '../../../../checker/index.ts';
import type { SubjectOf } from '../../../../checker/language/model/model.ts';
import type { ParameterisedProperty } from '../../../../checker/language/property/property.ts';
import { type Configuration, configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { CheckResult, SearchOptions } from '../../../../checker/search/engine/result.ts';
import {
  initialExecutions,
  lastStateOf,
  searchPathOf,
  withStep,
} from '../../../../checker/search/trace/execution.ts';
import type { SearchPath } from '../../../../checker/search/trace/trace.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { protocolTables } from '../../../oracles/reference/protocol-tables.ts';
import { protocolSpecOf } from '../../../oracles/reference/random-protocols.ts';
import { systemSpecOf, systemTables } from '../../../oracles/reference/random-systems.ts';
import { runs } from '../../../support/samples.ts';
import { callersSpec } from '../liveness/callers.ts';

/** A road 0 → 1 → 2 → 3 that ends there, and a detour 0 → 9. */
const road = system({
  name: 'road',
  define: () =>
    behaviour(
      { at: 0 },
      { drive: ({ at }) => at < 3 && { at: at + 1 }, detour: ({ at }) => at === 0 && { at: 9 } },
    ),
});

type Road = SubjectOf<typeof road>;
type RoadProperty = Property<Road> | ParameterisedProperty<Road, unknown>;

/** The path that always takes the first step. */
function firstSteps(configuration: Configuration, length: number): SearchPath {
  let run = initialExecutions(configuration)[0]!;
  while (run.steps.length < length)
    run = withStep(run, run.system.successors(lastStateOf(run))[0]!);
  return searchPathOf(run);
}

/** Checks one property of the road from position 2. */
async function fromTwo(property: RoadProperty, options?: Partial<SearchOptions>) {
  const configuration = configure(spec(road, { about: 'a road', properties: [property] }));
  const prefix = firstSteps(configuration, 2);
  const result = await checkConfiguration(configuration, searching('bfs', { prefix, ...options }));
  const { status, path } = result.properties[0]!;
  return { result, status, steps: path?.steps.length };
}

describe.each([
  { strategy: 'bfs' },
  { strategy: 'dfs' },
  { strategy: 'guided' },
  { engine: 'reference' },
] as const)('with %o', (options) => {
  test('nothing holds, and nothing is unreachable, after all continuations', async () => {
    for (const property of [
      invariant<Road>('no detour', ({ at }) => at !== 9),
      reachable<Road>('a detour', ({ at }) => at === 9),
    ]) {
      const { result, status } = await fromTwo(property, options);
      expect(status).toBe('undecided');
      expect(result).toMatchObject({ outcome: 'inconclusive', complete: false, states: 2 });
      expect(result.stopped).toBe('continuations exhausted');
    }
  });

  test('a refinement need not start in an abstract initial state', async () => {
    const found = await fromTwo(refines('is a road', road, { map: ({ at }) => ({ at }) }), options);
    expect(found).toMatchObject({ status: 'undecided' });
  });
});

test.each<[RoadProperty, string, number | undefined]>([
  [invariant('skips 1', ({ at }) => at !== 1), 'violated', 1],
  [invariant('skips 2', ({ at }) => at !== 2), 'violated', 2],
  [invariant('skips 3', ({ at }) => at !== 3), 'violated', 3],
  [stepInvariant('never enters 2', (_, { at }) => at !== 2), 'violated', 2],
  [reachable('passes 1', ({ at }) => at === 1), 'reached', 1],
  [deadlockFree('never ends'), 'violated', 3],
  [eventually('comes to 1', ({ at }) => at === 1), 'undecided', undefined],
  [eventually('comes to 9', ({ at }) => at === 9), 'violated', 2],
  [
    leadsTo(
      '1 leads to 9',
      ({ at }) => at === 1,
      ({ at }) => at === 9,
    ),
    'violated',
    2,
  ],
  [
    leadsTo(
      '0 leads to 1',
      ({ at }) => at === 0,
      ({ at }) => at === 1,
    ),
    'undecided',
    undefined,
  ],
  [formula('sees 1', (f) => f.eventually(({ at }) => at === 1)), 'undecided', undefined],
  [formula('sees 9', (f) => f.eventually(({ at }) => at === 9)), 'violated', 2],
])(
  'a property is about the whole execution, including the prefix: %#',
  async (property, status, steps) => {
    expect(await fromTwo(property)).toMatchObject({ status, steps });
  },
);

test('an exception within the prefix or after it is a counterexample', async () => {
  for (const where of [1, 3]) {
    const { result } = await fromTwo(
      invariant('throws', ({ at }) => {
        if (at === where) throw new RangeError('off the road');
        return true;
      }),
    );
    expect(result.outcome).toBe('violated');
    expect(result.properties.at(-1)?.path?.steps).toHaveLength(where);
  }
});

test('a prefix leaves obligations open for particular processes', async () => {
  const configuration = configure(callersSpec, { variant: 'impatient' });
  const { properties } = await checkConfiguration(configuration, searching('bfs'));
  const { initial, steps } = properties[0]!.path!;
  const result = await checkConfiguration(
    configuration,
    searching('bfs', { prefix: { initial, steps } }),
  );
  expect(result.properties[0]).toMatchObject({
    status: 'violated',
    path: { prefix: steps.length },
  });
});

const summaryOf = ({ states, transitions, stopped, properties }: CheckResult) => ({
  ...{ states, transitions, stopped },
  properties: properties.map(({ status, path }) => [status, path?.steps.length]),
});

test('the engines agree on what follows a prefix in random models', async () => {
  const specs = fc.oneof(protocolTables.map(protocolSpecOf), systemTables.map(systemSpecOf));
  const options = { keepGoing: true, limits: { states: 100 } };
  await fc.assert(
    fc.asyncProperty(specs, fc.nat(4), async (random, length) => {
      const configuration = configure(random);
      const { samples: [path] = [] } = await checkConfiguration(
        configuration,
        searching('bfs', options),
      );
      fc.pre(path !== undefined);
      const prefix = { ...path, steps: path.steps.slice(0, length) };
      const fast = await checkConfiguration(
        configuration,
        searching('bfs', { ...options, prefix }),
      );
      fc.pre(fast.states < 100);
      const reference = searching('bfs', { ...options, prefix, engine: 'reference' });
      expect(summaryOf(fast)).toEqual(
        summaryOf(await checkConfiguration(configuration, reference)),
      );
    }),
    { numRuns: runs(4) },
  );
});
