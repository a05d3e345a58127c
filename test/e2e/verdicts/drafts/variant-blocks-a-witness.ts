// A correct spec with two scopes. Its variant makes the witness unreachable in both, and so also breaks liveness.
import { behaviour, eventually, integer, reachable, rulebook, spec, system, weak } from 'holds';

const rules = rulebook({ isFree: (held: number, size: number) => held < size });
const pool = system({
  name: 'pool',
  rules,
  parameters: { size: integer(1, { from: 1, to: 2 }) },
  define: ({ size }) =>
    behaviour(
      { held: 0, asked: false },
      {
        ask: ({ asked }) => !asked && { asked: true },
        grant: ({ held, asked }) => asked && rules.isFree(held, size) && { held: held + 1 },
      },
    ),
});

export const poolSpec = spec(pool, {
  about: 'a pool grants a connection',
  scopes: { one: { size: 1 }, two: { size: 2 } },
  properties: [
    reachable('one is granted', ({ held }) => held > 0),
    eventually('a request is served', ({ held }) => held > 0, { fairness: weak('ask', 'grant') }),
  ],
  variants: { 'never-grants': { set: { isFree: false }, violates: 'one is granted' } },
});
