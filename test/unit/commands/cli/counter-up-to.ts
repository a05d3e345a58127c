import { resolve } from 'node:path';
import { programOf } from './started.ts';

/**
 * Writes a program whose counter must stay within a limit. It counts to 4, but to 2 with the declared bound.
 * @param loaded the code that computes the variable `limit` when the module is loaded
 * @param used the code with which the property gets the limit
 */
export const counterUpTo = (loaded: string, used = 'limit'): string =>
  programOf(
    `import { readFileSync, statSync } from 'node:fs';
    import { readFile } from 'node:fs/promises';
    import { atMostOverall, behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const limit = ${loaded};
    const counter = system({
      name: 'counter',
      define: () => behaviour({ n: 0 }, { up: ({ n }) => n < 4 && { n: n + 1 } }),
    });
    export const counterSpec = spec(counter, {
      about: 'a limit that comes from outside',
      bounds: { size: atMostOverall(2, ({ n }) => n) },
      properties: [invariant('within the limit', ({ n }) => n <= ${used})],
    });`,
    'counter-up-to',
  );
