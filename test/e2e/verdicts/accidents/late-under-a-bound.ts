import { invariant, messagesInFlight, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, sendAll, start } = vocabulary<
  { kind: 'beat' },
  'leader' | 'follower',
  'beat' | 'timeout'
>();

const leader = role<null>({
  initial: () => step(null, start('beat', 0)),
  timers: {
    beat: (me, { all }) => step(me, sendAll(all('follower'), { kind: 'beat' }), start('beat', 1)),
  },
});
// The bug: a follower takes over after a timeout, without fencing the leader.
const follower = role<'follows' | 'leads'>({
  initial: () => step('follows', start('timeout', 5)),
  on: { beat: (at) => step(at, start('timeout', 5)) },
  timers: { timeout: () => step('leads') },
});
const roles = () => ({
  leader: { count: 1, role: leader },
  follower: { count: 1, role: follower },
});

const heartbeats = protocol({ name: 'late-under-a-bound', roles });

const limitedBy = (limit: 'bound' | 'capacity') =>
  spec(heartbeats, {
    about: 'a false timeout does no harm',
    synchronous: true,
    faults: { crash: 1, late: limit === 'bound' ? 6 : 2 },
    crashing: ['leader'],
    ...(limit === 'capacity' && { network: 'fifo' as const, capacity: 1 }),
    ...(limit === 'bound' && { bounds: { inFlight: messagesInFlight(3) } }),
    properties: [
      invariant(
        'one leader',
        ({ follower }, { faults }) => faults.crash > 0 || !follower.includes('leads'),
      ),
    ],
  });

export const lateUnderABound = limitedBy('bound');
export const lateUnderACapacity = limitedBy('capacity');
