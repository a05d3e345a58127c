/** A symmetric model whose levels grow far beyond a limit on states. */

import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<{ kind: 'none' }, 'node'>();
const node = role({
  initial: () => 1,
  actions: { grow: (n) => n < 1000 && [0, 1, 2, 3].map((d) => step(4 * n + d)) },
});
const roles = () => ({ node: { count: 3, role: node, symmetric: true } });
export const threeCounters = spec(protocol({ name: 'symmetry-overcount', roles }), {
  about: 'three counters',
  properties: [
    invariant(
      'positive',
      each('node', (n) => n > 0),
    ),
  ],
});
