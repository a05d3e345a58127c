// Two nodes take turns to lead, and one may crash. The survivor can always take the next term.

import {
  alwaysEventually,
  anyStep,
  atMost,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'claim'; term: number }, 'node'>();
const node = (guard: boolean) =>
  role({
    initial: () => ({ term: 0, leads: false }),
    actions: {
      stand: (me, { peers }) =>
        !me.leads &&
        (!guard || me.term < 3) &&
        step(
          { term: me.term + 1, leads: true },
          sendAll(peers, { kind: 'claim', term: me.term + 1 }),
        ),
    },
    on: { claim: (me, { term }) => term > me.term && step({ term, leads: false }) },
  });
const model = protocol({
  name: 'leader-after-crash',
  parameters: { guard: false },
  roles: ({ guard }) => ({ node: { count: 2, role: node(guard) } }),
});
export const leaderAfterCrash = spec(model, {
  about: 'a leader after a crash',
  faults: { crash: 1 },
  bounds: { term: atMost(3, 'node', ({ term }) => term) },
  properties: [
    alwaysEventually(
      'a node leads',
      some('node', ({ leads }) => leads),
      { fairness: weak(anyStep) },
    ),
  ],
});
