// The first server leads at the start, so its crash resets `role` to leader.
import { eachPair, invariant, spec, vocabulary } from 'holds';

type Server = { role: 'leader' | 'follower'; term: number };
const { role, protocol, step, sendAll } = vocabulary<{ kind: 'elected'; term: number }, 'server'>();

const server = role<Server>({
  initial: ({ self, all }) => ({
    role: self === all('server')[0] ? 'leader' : 'follower',
    term: 1,
  }),
  durable: ['term'],
  recover: (me) => step({ ...me, role: 'follower' }),
  actions: {
    takeOver: (me, { peers }) =>
      me.role === 'follower' &&
      me.term === 1 &&
      step({ role: 'leader', term: 2 }, sendAll(peers, { kind: 'elected', term: 2 })),
  },
  on: { elected: (me, { term }) => term > me.term && step({ role: 'follower', term }) },
});

export const takeoverSpec = spec(
  protocol({ name: 'takeover', roles: () => ({ server: { count: 2, role: server } }) }),
  {
    about: 'a standby takes over from the first leader',
    faults: { crash: 1 },
    properties: [
      invariant(
        'one leader in a term',
        eachPair(
          'server',
          (a, b) => a.role !== 'leader' || b.role !== 'leader' || a.term !== b.term,
        ),
      ),
    ],
  },
);
