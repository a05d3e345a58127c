import { Set as ImmutableSet } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  type SubjectOf,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

/** Calls a function, and returns 0 if it throws. */
function orZero(ask: () => number): number {
  try {
    return ask();
  } catch {
    return 0;
  }
}

describe('a forbidden call is reported though the model catches the exception', () => {
  const clocks = {
    'Date.now': () => Date.now(),
    'Math.random': () => Math.random(),
    'new Date': () => new Date().getFullYear(),
    'performance.now': () => performance.now(),
  };

  test.each(Object.entries(clocks))('%s in an action', async (what, ask) => {
    const stamped = system({
      name: 'stamped',
      define: () =>
        behaviour({ at: -1 }, { stamp: ({ at }) => at < 0 && { at: orZero(ask) > 0 ? 1 : 0 } }),
    });
    const checked = checkConfiguration(
      configure(spec(stamped, { about: '', properties: [] })),
      searching('bfs'),
    );
    await expect(checked).rejects.toThrow(`stamped: action "stamp" uses ${what}`);
  });

  test('in a property, and if the model throws another exception', async () => {
    const counter = system({
      name: 'counter',
      define: () => behaviour({ at: 0 }, { count: ({ at }) => at < 3 && { at: at + 1 } }),
    });
    const withProperty = (holds: () => boolean) =>
      checkConfiguration(
        configure(spec(counter, { about: '', properties: [invariant('early', holds)] })),
        searching('bfs'),
      );
    await expect(withProperty(() => orZero(() => Date.now()) === 0)).rejects.toThrow(
      'property "early" uses Date.now',
    );
    const translated = withProperty(() => {
      try {
        return Math.random() < 2;
      } catch {
        throw new Error('no chance');
      }
    });
    await expect(translated).rejects.toThrow('property "early" uses Math.random');
  });

  test('in a handler', async () => {
    const { role, protocol, step, send } = vocabulary<{ readonly kind: 'ping' }, 'node'>();
    const pings = protocol({
      name: 'pings',
      roles: () => ({
        node: {
          count: 1,
          role: role<number>({
            initial: () => 0,
            actions: { ping: (at, { self }) => at === 0 && step(1, send(self, { kind: 'ping' })) },
            on: { ping: () => step(orZero(() => Date.now()) > 0 ? 3 : 2) },
          }),
        },
      }),
    });
    await expect(
      checkConfiguration(configure(spec(pings, { about: '', properties: [] })), searching('bfs')),
    ).rejects.toThrow('pings: handler "ping" of role node uses Date.now');
  });
});

describe('a result that changes after the search is reported', () => {
  /** A function that remembers only the last sum. */
  const lastSum = () => {
    let last = -1;
    let held = 0;
    return (a: number, b: number): number => {
      if (last !== a + b) {
        last = a + b;
        held = a;
      }
      return held;
    };
  };
  const counters = (costOf: (a: number, b: number) => number, wanted = (_: number) => true) =>
    spec(
      system({
        name: 'prices',
        define: () =>
          behaviour(
            { a: 0, b: 0, cost: -1 },
            {
              left: ({ a }) => a < 4 && { a: a + 1 },
              right: ({ b }) => b < 4 && { b: b + 1 },
              pay: ({ a, b, cost }) => cost < 0 && { cost: costOf(a, b) },
            },
          ),
      }),
      { about: '', properties: [invariant('fair', ({ a, b }) => wanted(10 * a + b))] },
    );

  /** The number of distinct inputs so far. */
  const asked = () => {
    const seen = new Set<number>();
    return (a: number, b: number): number => seen.add(10 * a + b).size;
  };

  test.each([
    ['bfs', lastSum],
    ['bfs', asked],
    ['dfs', asked],
  ] as const)('of an action, %s', async (strategy, memory) => {
    await expect(
      checkConfiguration(configure(counters(memory())), searching(strategy)),
    ).rejects.toThrow(
      /^prices: step \d+ \(pay\).*different state than it did during the search\.\n {2}from: .*\n {2}found: .*\n {2}now: /,
    );
  });

  test('of a property', async () => {
    const seen = new Set<number>();
    const early = (state: number) =>
      seen.add(state).size < 25 || (seen.size === 25 && state === 44);
    const options = searching('bfs', { purpose: 'mutant' });
    const { properties } = await checkConfiguration(configure(counters(() => 0, early)), options);
    expect(properties).toMatchObject([{ status: 'violated', foundByAudit: true }]);
  });
});

test('a state that an action stores for another action is reported', async () => {
  let kept: { readonly a: number } | undefined;
  const keeper = system({
    name: 'keeper',
    define: () =>
      behaviour(
        { a: 0, b: 0 },
        {
          keep: (state) => {
            kept = state;
            return state.a < 2 && { a: state.a + 1 };
          },
          use: ({ b }) => b < 2 && { b: kept?.a ?? 0 },
        },
      ),
  });
  await expect(
    checkConfiguration(configure(spec(keeper, { about: '', properties: [] })), searching('bfs')),
  ).rejects.toThrow('keeper: action "use": reads a state that was passed to an earlier call');
});

test('a promise is neither a valid result of a property nor the members of forEach', async () => {
  // Types forbid both, unless the data is of type any.
  const later = (async () => []) as never;
  const counter = (members: () => readonly number[]) =>
    system({
      name: 'counter',
      define: () => behaviour({ at: 0 }, { count: forEach(members, (_, at) => ({ at })) }),
    });
  const checked = (members: () => readonly number[], holds: () => boolean) =>
    checkConfiguration(
      configure(spec(counter(members), { about: '', properties: [invariant('it counts', holds)] })),
      searching('bfs'),
    );
  await expect(checked(later, () => true)).rejects.toThrow(
    'counter: action "count": forEach cannot iterate over its members, which are an instance of Promise',
  );
  await expect(checked(() => [1], later)).rejects.toThrow(
    'counter: property "it counts": the predicate returned an instance of Promise',
  );
});

test('a property that depends on the order of the messages in flight is reported', async () => {
  type Count = { readonly kind: 'count'; readonly n: number };
  const { role, protocol, step, sendAll } = vocabulary<Count, 'node'>();
  const counting = protocol({
    name: 'counting',
    roles: () => ({
      node: {
        count: 2,
        role: role<number>({
          initial: () => 0,
          actions: {
            count: (n, { peers }) =>
              n < 2 && step(n + 1, sendAll(peers, { kind: 'count', n: 1 - n })),
          },
          on: { count: () => false },
        }),
      },
    }),
  });
  const isFirst = invariant<SubjectOf<typeof counting>>(
    'the first is not 1',
    (_, { inFlight }) =>
      inFlight.size < 2 || JSON.stringify(inFlight.first()?.message).includes('0'),
  );
  await expect(
    checkConfiguration(
      configure(spec(counting, { about: '', properties: [isFirst] })),
      searching('bfs'),
    ),
  ).rejects.toThrow('counting: property "the first is not 1" returned different results');
});

test.each([300, 301, 302, 303, 304])(
  'a dependence on the order of a set that shows in state %i alone is reported',
  async (last) => {
    const counter = system({
      name: 'counter',
      define: () =>
        behaviour(
          { n: 0, names: ImmutableSet(['a', 'b']) },
          { count: ({ n }) => n < 400 && { n: n + 1 } },
        ),
    });
    const isFirst = invariant<SubjectOf<typeof counter>>(
      'a comes first',
      ({ n, names }) => n !== last || names.first() === 'a',
    );
    await expect(
      checkConfiguration(
        configure(spec(counter, { about: '', properties: [isFirst] })),
        searching('bfs'),
      ),
    ).rejects.toThrow(
      /"a comes first" returned different results.*may iterate in different orders/s,
    );
  },
);
