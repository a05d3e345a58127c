import {
  anyStep,
  each,
  eventuallyAlways,
  reachable,
  type Spec,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';

type Status = 'alive' | 'suspect' | 'dead';
type Message = { kind: 'ping' | 'ack' } | { kind: 'alive' | 'rumour'; incarnation: number };
const { role, protocol, step, send, sendAll, start, stop } = vocabulary<
  Message,
  'node',
  'probe' | 'suspicion'
>();

type Node = { incarnation: number; peer: Status; peerIncarnation: number; waits: boolean };
const node = role<Node>({
  initial: () => ({ incarnation: 0, peer: 'alive', peerIncarnation: 0, waits: false }),
  initialTimers: { probe: 1 },
  recover: (me, { peers }) =>
    step(me, sendAll(peers, { kind: 'alive', incarnation: me.incarnation }), start('probe', 1)),
  timers: {
    probe(me, { peers }) {
      if (me.peer === 'dead') return step({ ...me, waits: false }, start('probe', 1));
      if (me.waits && me.peer === 'alive')
        return step(
          { ...me, peer: 'suspect', waits: false },
          sendAll(peers, { kind: 'rumour', incarnation: me.peerIncarnation }),
          start('suspicion', 2),
          start('probe', 1),
        );
      return step({ ...me, waits: true }, sendAll(peers, { kind: 'ping' }), start('probe', 1));
    },
    suspicion: (me) => step({ ...me, peer: 'dead' }),
  },
  on: {
    ping: (me, { from }) => step(me, send(from, { kind: 'ack' })),
    ack: (me) => step({ ...me, waits: false }),
    rumour: (me, { from, incarnation }) =>
      incarnation >= me.incarnation &&
      step(
        { ...me, incarnation: incarnation + 1 },
        send(from, { kind: 'alive', incarnation: incarnation + 1 }),
      ),
    alive: (me, { from, incarnation }) =>
      incarnation > me.peerIncarnation
        ? step({ ...me, peer: 'alive', peerIncarnation: incarnation }, stop('suspicion'))
        : me.peer !== 'alive' &&
          step(me, send(from, { kind: 'rumour', incarnation: me.peerIncarnation })),
  },
});

const model = protocol({
  name: 'key-steps',
  roles: () => ({ node: { count: 2, symmetric: true, role: node } }),
});

export const fastRestartSpec: Spec = spec(model, {
  about: 'a restarted node is taken back',
  synchronous: true,
  faults: { crash: 1, restart: 1, loss: 1 },
  properties: [
    eventuallyAlways(
      'live nodes are seen alive',
      each('node', ({ peer }) => peer === 'alive'),
      { fairness: weak(anyStep, 'restart') },
    ),
    reachable(
      'a node is declared dead',
      some('node', ({ peer }) => peer === 'dead'),
    ),
  ],
});
