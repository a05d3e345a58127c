// A correct token ring, which never rests.

import {
  deadlockFree,
  each,
  invariant,
  leadsTo,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'token' }, 'node'>();
const node = role<{ has: boolean; wants: boolean; inside: boolean }>({
  initial: ({ self, all }) => ({ has: self === all('node')[0], wants: false, inside: false }),
  actions: {
    want: (me) => !me.wants && !me.inside && step({ ...me, wants: true }),
    enter: (me) => me.has && me.wants && step({ ...me, wants: false, inside: true }),
    pass: (me, { self, all }) =>
      me.has &&
      !me.wants &&
      step(
        { ...me, has: false, inside: false },
        send(all('node')[(all('node').indexOf(self) + 1) % 3]!, { kind: 'token' }),
      ),
  },
  on: { token: (me) => step({ ...me, has: true }) },
});

export const ringSpec = (hasFinal: boolean) =>
  spec(protocol({ name: 'ring', roles: () => ({ node: { count: 3, role: node } }) }), {
    about: 'a token ring',
    properties: [
      invariant('mutex', ({ node }) => node.count((n) => n.inside) <= 1),
      invariant(
        'one token',
        ({ node }, { inFlight }) => node.count((n) => n.has) + inFlight.size === 1,
      ),
      deadlockFree(
        'no deadlock',
        hasFinal ? { final: ({ node }) => node.every((n) => !n.has && !n.wants && n.inside) } : {},
      ),
      leadsTo(
        'served',
        each('node', (n) => n.wants),
        each('node', (n) => n.inside),
        { fairness: weak('enter', 'pass', 'deliver') },
      ),
    ],
  });
