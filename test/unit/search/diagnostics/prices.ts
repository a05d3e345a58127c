import { resolve } from 'node:path';
import { programOf } from '../../commands/cli/started.ts';

/** A program with one spec: two counters, whose cost the function `costOf` computes. */
export const pricesOf = (name: string, costOf: string, holds = 'cost < 9') =>
  programOf(
    `import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    ${costOf}
    const prices = system({
      name: 'prices',
      define: () =>
        behaviour({ a: 0, b: 0, cost: -1 }, {
          left: ({ a }) => a < 4 && { a: a + 1 },
          right: ({ b }) => b < 4 && { b: b + 1 },
          pay: ({ a, b, cost }) => cost < 0 && { cost: costOf(a, b) },
        }),
    });
    const properties = [invariant('it is cheap', ({ a, b, cost }) => ${holds})];
    void runHere('check', [spec(prices, { about: 'prices', properties })]);`,
    name,
  );
