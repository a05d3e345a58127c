import { resolve } from 'node:path';
import { programOf } from '../../unit/commands/cli/started.ts';

/** A program that checks a counter, with extra code in the action or in the module. */
export const counting = (name: string, { action = '', loading = '', most = 5 }): string =>
  programOf(
    `import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    const counter = system({
      name: 'counter',
      define: () =>
        behaviour({ at: 0 }, { up: ({ at }) => { ${action}; return at < ${most} && { at: at + 1 }; } }),
    });
    const small = invariant('never falls below zero', ({ at }) => at >= 0);
    void runHere('check', async () => {
      ${loading};
      return [spec(counter, { about: 'counts', properties: [small] })];
    });`,
    name,
  );
