// A correct model calls real code that memoises a pure function in a module's Map, and counts its calls for metrics.

import { behaviour, forEach, invariant, spec, system } from '../../../../checker/index.ts';

const metrics = { lookups: 0 };
const shards = new Map<string, number>();
function shardOf(key: string): number {
  metrics.lookups++;
  if (!shards.has(key)) shards.set(key, key.charCodeAt(0) % 2);
  return shards.get(key)!;
}
const model = system({
  name: 'shards',
  define: () =>
    behaviour(
      { sizes: [0, 0], total: 0 },
      {
        put: forEach(
          ['a', 'b'],
          (s, key) =>
            s.total < 3 && {
              total: s.total + 1,
              sizes: s.sizes.with(shardOf(key), s.sizes[shardOf(key)]! + 1),
            },
        ),
      },
    ),
});

export const callCounter = spec(model, {
  about: 'no record is lost',
  properties: [
    invariant('the sizes add up', ({ sizes, total }) => sizes[0]! + sizes[1]! === total),
  ],
});
