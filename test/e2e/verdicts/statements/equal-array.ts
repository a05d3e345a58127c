/** A rule returns an array, which differs only in the second step. */

import { behaviour, invariant, rulebook, spec, system } from '../../../../checker/index.ts';

const rules = rulebook({ next: (n: number) => [Math.min(n + 1, 1)] });
const define = () => behaviour({ n: 0 }, { add: ({ n }) => rules.next(n).map((n) => ({ n })) });

export const equalArray = spec(system({ name: 'equal-array', rules, define }), {
  about: 'a rule that returns an array',
  properties: [invariant('at most 1', ({ n }) => n <= 1)],
  variants: { greedy: { set: { next: (n) => [n + 1] }, violates: 'at most 1' } },
});
