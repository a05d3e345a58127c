import { anyStep, eventuallyAlways, invariant, spec, vocabulary, weak } from 'holds';

const { role, protocol, step, send, start } =
  vocabulary<{ kind: 'heartbeat' }, 'primary' | 'standby', 'beat' | 'suspect'>();

const primary = role({
  initial: () => ({ leads: true }),
  initialTimers: { beat: 1 },
  timers: { beat: (me) => step(me, send('standby', { kind: 'heartbeat' }), start('beat', 1)) },
});
const standby = role({
  initial: () => ({ leads: false }),
  initialTimers: { suspect: 2 },
  on: { heartbeat: (me) => step(me, start('suspect', 2)) },
  timers: { suspect: () => step({ leads: true }) },
});
const roles = () => ({ primary: { count: 1, role: primary }, standby: { count: 1, role: standby } });

export const failover = spec(protocol({ name: 'failover', roles }), {
  about: 'a standby takes over when the heartbeats stop',
  synchronous: true,
  faults: { crash: 1 },
  crashing: ['primary'],
  properties: [
    invariant('at most one process leads', ({ primary, standby }, { isUp }) =>
      primary.merge(standby).count(({ leads }, id) => leads && isUp(id)) <= 1),
    eventuallyAlways(
      'somebody leads',
      ({ primary, standby }, { isUp }) => primary.merge(standby).some(({ leads }, id) => leads && isUp(id)),
      { fairness: weak(anyStep) },
    ),
  ],
  variants: { 'false-suspicion': { set: { late: 1 }, violates: 'at most one process leads' } },
});
