import {
  behaviour,
  forEach,
  invariant,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';

/** Four numbers in one field: the model runs again in nearly every state. */
const gridTo = (most: number): Spec =>
  spec(
    system({
      name: 'grid',
      define: () =>
        behaviour<{ readonly c: readonly number[] }>(
          { c: [0, 0, 0, 0] },
          {
            rise: forEach(
              [0, 1, 2, 3],
              ({ c }, one) => c[one]! < most && { c: c.map((x, at) => (at === one ? x + 1 : x)) },
            ),
          },
        ),
    }),
    {
      about: 'four numbers that rise',
      properties: [
        invariant('not all are at the end', ({ c }) => c.reduce((sum, x) => sum + x) < 4 * most),
      ],
    },
  );

export const runSearch = (most: number, options: Partial<SearchOptions> = {}) =>
  checkConfiguration(configure(gridTo(most)), { strategy: 'bfs', seed: 0, limits: {}, ...options });

export const LONG = { timeout: 120_000 };
