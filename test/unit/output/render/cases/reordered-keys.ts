/** An action for each key only reorders a cache, which looks like a field with an entry for each actor. */

import { OrderedMap } from 'immutable';
import { behaviour, forEach, invariant, spec, system } from '../../../../../checker/index.ts';

type State = { cache: OrderedMap<string, number> };

const lru = system({
  name: 'reordered-keys',
  define: () =>
    behaviour<State>(
      { cache: OrderedMap({ a: 1, b: 2 }) },
      {
        touch: forEach(['a', 'b'], ({ cache }: State, key) => ({
          cache: cache.delete(key).set(key, cache.get(key)!),
        })),
      },
    ),
});

export const reorderedKeys = spec(lru, {
  about: 'b is never the next to be evicted',
  properties: [invariant('b is not the oldest', ({ cache }) => cache.keySeq().first() !== 'b')],
});
