import { atMostOverall, eventLoop, firedTimers, invariant, spec, vocabulary } from 'holds';
import LifeRaft, { type Packet } from 'liferaft';
import Log from 'liferaft/log';
import memdown from 'memdown';

const { mutableRole, protocol } = vocabulary<Packet & { kind: 'packet' }, 'node'>();
const onWire = (packet: Packet) => ({ ...JSON.parse(JSON.stringify(packet)), kind: 'packet' });

const node = mutableRole({
  replay: eventLoop(),
  initial({ self, peers, send }) {
    const raft = new LifeRaft(`${self}`, { Log, adapter: () => memdown() });
    for (const peer of peers) raft.join(`${peer}`, (packet) => send(peer, onWire(packet)));
    return raft;
  },
  view: ({ state, term, votes }) => ({ state: LifeRaft.states[state], term, votedFor: votes.for }),
  on: {
    packet: (raft, packet, { send }) =>
      raft.emit('data', packet, (reply) => reply && send(packet.from, onWire(reply))),
  },
});

const roles = () => ({ node: { count: 3, role: node } });

export const liferaft = spec(protocol({ name: 'liferaft', roles }), {
  about: 'three liferaft nodes, each with its log in memdown, elect a leader',
  bounds: { timeouts: atMostOverall(2, firedTimers) },
  properties: [
    invariant('a term has at most one leader', ({ node }) => {
      const terms = node.filter(({ state }) => state === 'LEADER').map(({ term }) => term);
      return terms.toSet().size === terms.size;
    }),
  ],
});
