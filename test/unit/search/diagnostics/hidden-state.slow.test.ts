import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { behaviour, invariant, type Spec, spec, system } from '../../../../checker/index.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';
import { cachedSum } from './cached-helper.ts';

const codesOf = (result: Parameters<typeof warningsOf>[0]) =>
  warningsOf(result).map(({ code, subject }) => `${code}: ${subject}`);

describe('the library names hidden state', () => {
  const adding = (sumOf: (a: number, b: number) => number): Spec =>
    spec(
      system({
        name: 'adding',
        define: () =>
          behaviour(
            { a: 0, b: 0, sum: 0 },
            {
              a: ({ a }) => a < 2 && { a: a + 1 },
              b: ({ b }) => b < 2 && { b: b + 1 },
              add: ({ a, b }) => ({ sum: sumOf(a, b) }),
            },
          ),
      }),
      { about: '', properties: [invariant('the sum is small', ({ sum }) => sum < 5)] },
    );

  test('in a closure, also in a second check that finds the cache full', async () => {
    const cache: Record<number, number> = {};
    const cached = adding((a, b) => {
      cache[a] ??= a + b;
      return cache[a];
    });
    for (const _ of [1, 2]) expect(codesOf(await check(cached))).toEqual(['hidden-state: cache']);
  });

  test('in an imported module', async () => {
    expect(codesOf(await check(adding((a, b) => cachedSum(a, b))))).toEqual(['hidden-state: sums']);
  });

  test('in a private field', async () => {
    class Sums {
      readonly #known = new Map<number, number>();
      of(a: number, b: number): number {
        return this.#known.set(a, this.#known.get(a) ?? a + b).get(a) ?? 0;
      }
    }
    const sums = new Sums();
    expect(codesOf(await check(adding((a, b) => sums.of(a, b))))).toEqual(['hidden-state: #known']);
  });

  test('but not a variable that the model does not read', async () => {
    let ticks = 0;
    const timer = setInterval(() => ticks++, 0);
    expect(codesOf(await check(adding((a, b) => a + b)))).toEqual([]);
    clearInterval(timer);
  });
});
