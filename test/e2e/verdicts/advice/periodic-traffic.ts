// A periodic timer fills the network with digests.

import { Map } from 'immutable';
import {
  eventuallyAlways,
  type ProcessId,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

const { role, protocol, step, sendAll, start } = vocabulary<
  { kind: 'digest'; ages: Map<ProcessId, number> },
  'node',
  'round'
>();
const node = role<Map<ProcessId, number>>({
  initial: ({ peers }) => step(Map(peers.map((id) => [id, 0])), start('round', 1)),
  timers: {
    round: (known) => {
      const ages = known.map((age) => age + 1).filter((age) => age < 3);
      return step(ages, sendAll([...ages.keys()], { kind: 'digest', ages }), start('round', 1));
    },
  },
  on: {
    digest: (known, { from, ages }, { self }) => step(ages.delete(self).merge(known).set(from, 0)),
  },
});
export const periodicTraffic = spec(
  protocol({ name: 'gossip', roles: () => ({ node: { count: 3, role: node, symmetric: true } }) }),
  {
    about: 'a dead node is forgotten',
    faults: { crash: 1 },
    properties: [
      eventuallyAlways(
        'dead nodes are forgotten',
        ({ node }, { isUp }) => node.every((known, id) => !isUp(id) || known.keySeq().every(isUp)),
        {
          fairness: weak('deliver', 'tick', 'timer round'),
        },
      ),
    ],
  },
);
