import { expect, test } from 'vitest';
import {
  behaviour,
  eventually,
  forEach,
  invariant,
  spec,
  system,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';

/** Counters that go up one by one: many states, each with a new value. */
const counting = (most: number, trap?: number) =>
  spec(
    system({
      name: 'counting',
      define: () =>
        behaviour(
          { a: 0, b: 0, c: 0 },
          {
            count: forEach(['a', 'b', 'c'] as const, (state, name) => {
              if (name === 'a' && state.a === trap && state.b === trap) throw new Error('a trap');
              return state[name] < most && { [name]: state[name] + 1 };
            }),
          },
        ),
    }),
    {
      about: 'three counters',
      properties: [invariant('a counts from 0', ({ a }) => a >= 0)],
    },
  );

const searching = (options: Partial<SearchOptions> = {}): SearchOptions => ({
  strategy: 'bfs',
  seed: 0,
  limits: {},
  ...options,
});

const LONG = { timeout: 120_000 };

test('the state deep in the search where a model throws is found', LONG, async () => {
  const [, exception] = (await checkConfiguration(configure(counting(60, 50)), searching()))
    .properties;
  expect(exception).toMatchObject({ status: 'violated', reason: 'count a failed: a trap' });
  expect(exception?.path?.steps).toHaveLength(100);
});

/** A model with `many` states and a slow function `where`. The hundredth call interrupts the search. */
function slow(many: number, where: 'a step' | 'a predicate' | 'a liveness predicate') {
  const asleep = new Int32Array(new SharedArrayBuffer(4));
  const interruption = new AbortController();
  const seen = { runs: 0, signal: interruption.signal };
  const workAt = (place: typeof where) => {
    if (place !== where) return;
    if (++seen.runs === 100) interruption.abort();
    Atomics.wait(asleep, 0, 0, 5);
  };
  const configuration = configure(
    spec(
      system({
        name: 'slow',
        define: () =>
          behaviour(
            { number: 0, isDone: false },
            {
              choose: ({ number }) =>
                number === 0 && Array.from({ length: many }, (_, index) => ({ number: index + 1 })),
              finish: ({ number, isDone }) => {
                if (number === 0 || isDone) return false;
                workAt('a step');
                return { isDone: true };
              },
            },
          ),
      }),
      {
        about: 'one step of many that each take their time',
        properties: [
          invariant('numbers count from 0', ({ number }) => {
            workAt('a predicate');
            return number >= 0;
          }),
          eventually('done', ({ number, isDone }) => {
            workAt('a liveness predicate');
            return isDone && number > 0;
          }),
        ],
      },
    ),
  );
  return { configuration, seen };
}

test('an interrupted search does not continue until a long round is over', LONG, async () => {
  const { configuration, seen } = slow(600, 'a step');
  const result = await checkConfiguration(configuration, searching({ signal: seen.signal }));
  expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'interrupted' });
  // The round has 512 states, and a function of the model is run twice.
  expect(seen.runs).toBeLessThan(512);
});

test(
  'an interruption does not wait until the predicates of all new states are evaluated',
  LONG,
  async () => {
    const { configuration, seen } = slow(600, 'a predicate');
    const result = await checkConfiguration(configuration, searching({ signal: seen.signal }));
    expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'interrupted' });
    expect(seen.runs).toBeLessThan(400);
  },
);

// The larger search is interrupted while it looks for cycles early, so its invariant is undecided too.
test.each([
  [500, 'holds'],
  [10_000, 'undecided'],
])(
  'an interruption does not wait until liveness predicates are evaluated on all states after %i choices',
  LONG,
  async (many, safety) => {
    const { configuration, seen } = slow(many, 'a liveness predicate');
    const result = await checkConfiguration(configuration, searching({ signal: seen.signal }));
    expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'interrupted' });
    expect(result.properties.map(({ status }) => status)).toEqual([safety, 'undecided']);
    // The nearest states are checked for two more seconds.
    expect(seen.runs).toBeLessThan(1000);
  },
);
