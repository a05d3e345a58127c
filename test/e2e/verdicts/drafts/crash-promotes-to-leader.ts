// The first node leads at the start, and every node restarts as a follower. The bug: a vote is not durable.
import { invariant, spec, vocabulary } from 'holds';

type Node = { role: 'leader' | 'follower' | 'candidate' | 'elected'; voted: boolean };
const { role, protocol, step, send } = vocabulary<{ kind: 'ask' | 'vote' }, 'node'>();

const node = role<Node>({
  initial: ({ self, all }) => ({
    role: self === all('node')[0] ? 'leader' : 'follower',
    voted: false,
  }),
  recover: (me) => step<Node>({ ...me, role: 'follower' }),
  actions: {
    stand: (me, { self, all }) =>
      self !== all('node')[0] &&
      me.role === 'follower' &&
      step<Node>({ role: 'candidate', voted: true }, send(all('node')[0]!, { kind: 'ask' })),
  },
  on: {
    ask: (me, { from }) =>
      !me.voted && step<Node>({ role: 'follower', voted: true }, send(from, { kind: 'vote' })),
    vote: (me) => me.role === 'candidate' && step<Node>({ ...me, role: 'elected' }),
  },
});
const model = protocol({ name: 'successor', roles: () => ({ node: { count: 3, role: node } }) });

export const successor = spec(model, {
  about: 'the first leader has one successor',
  faults: { crash: 1, restart: 1 },
  properties: [
    invariant('one successor', ({ node }) => node.count(({ role }) => role === 'elected') <= 1),
  ],
});
