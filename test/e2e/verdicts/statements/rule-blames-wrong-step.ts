/** Every step reads a quorum that matters only in the last. */

import { each, invariant, rulebook, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<{ kind: 'none' }, 'node'>();
const rules = rulebook({ quorum: () => 4 });
const node = role({
  initial: () => ({ votes: 0, decided: false }),
  actions: {
    count: (me) =>
      !me.decided && step({ votes: me.votes + 1, decided: me.votes + 1 >= rules.quorum() }),
  },
});
export const smallQuorum = spec(
  protocol({
    name: 'rule-blames-wrong-step',
    rules,
    roles: () => ({ node: { count: 1, role: node } }),
  }),
  {
    about: 'a quorum that is too small',
    properties: [
      invariant(
        'four votes decide',
        each('node', ({ votes, decided }) => !decided || votes >= 4),
      ),
    ],
    variants: { bug: { set: { quorum: 3 }, violates: 'four votes decide' } },
  },
);
