// A vote is not durable. The bound counts leaders, and so prunes each step that makes a second one.
import { atMostOverall, invariant, spec, vocabulary } from 'holds';

type Node = { voted: boolean; votes: number; standing: boolean; leads: boolean };
const { role, protocol, step, send, sendAll } = vocabulary<
  { kind: 'ask' } | { kind: 'vote' },
  'node'
>();

const node = role<Node>({
  initial: () => ({ voted: false, votes: 0, standing: false, leads: false }),
  actions: {
    stand: (me, { peers }) =>
      !me.voted &&
      step({ ...me, voted: true, votes: 1, standing: true }, sendAll(peers, { kind: 'ask' })),
  },
  on: {
    ask: (me, { from }) => !me.voted && step({ ...me, voted: true }, send(from, { kind: 'vote' })),
    vote: (me) => me.standing && step({ ...me, votes: me.votes + 1, leads: true }),
  },
});

export const electionSpec = spec(
  protocol({ name: 'two-leaders', roles: () => ({ node: { count: 3, role: node } }) }),
  {
    about: 'one election',
    faults: { crash: 1, restart: 1 },
    bounds: { leaders: atMostOverall(1, ({ node }) => node.count(({ leads }) => leads)) },
    properties: [
      invariant('at most one leader', ({ node }) => node.count(({ leads }) => leads) <= 1),
    ],
  },
);
