/** A primary that outlives its lease while it streams. Without a latency, the stream stops time, so the lease never ends. */

import { invariant, reachable, some, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'fetch' | 'batch' },
  'primary' | 'standby',
  'lease' | 'takeover'
>();

const primary = role({
  initial: () => ({ leads: true, isStreaming: false }),
  initialTimers: { lease: 2 },
  actions: {
    stream: (me) =>
      me.leads &&
      !me.isStreaming &&
      step({ ...me, isStreaming: true }, send('standby', { kind: 'batch' })),
  },
  on: { fetch: (me, { from }) => step(me, send(from, { kind: 'batch' })) },
  // The bug: a primary that is streaming keeps leading when its lease ends.
  timers: { lease: (me) => step({ ...me, leads: me.isStreaming }) },
});
const standby = role({
  initial: () => ({ leads: false }),
  initialTimers: { takeover: 3 },
  on: { batch: (me, { from }) => step(me, send(from, { kind: 'fetch' })) },
  timers: { takeover: () => step({ leads: true }) },
});
const roles = () => ({
  primary: { count: 1, role: primary },
  standby: { count: 1, role: standby },
});

export const frozenTime = spec(protocol({ name: 'frozen-time', roles }), {
  about: 'a standby takes over one tick after the lease of the primary has ended',
  synchronous: true,
  properties: [
    invariant(
      'one leader',
      ({ primary, standby }) =>
        !(primary.some(({ leads }) => leads) && standby.some(({ leads }) => leads)),
    ),
    reachable(
      'the standby takes over',
      some('standby', ({ leads }) => leads),
    ),
    reachable(
      'the primary streams',
      some('primary', ({ isStreaming }) => isStreaming),
    ),
  ],
});
