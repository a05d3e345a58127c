// A correct protocol with a polling client. Time passes only between its polls.
import { vocabulary } from 'holds';

type Message = { kind: 'job' | 'status' | 'answer' };
const { role, protocol, step, send, start } = vocabulary<
  Message,
  'client' | 'worker',
  'work' | 'warn'
>();

const client = role({
  initial: () =>
    step({ asking: false, warned: false }, send('worker', { kind: 'job' }), start('warn', 2)),
  actions: {
    poll: (me) => !me.asking && step({ ...me, asking: true }, send('worker', { kind: 'status' })),
  },
  on: { answer: (me) => step({ ...me, asking: false }) },
  timers: { warn: (me) => step({ ...me, warned: true }) },
});
const worker = role({
  initial: () => ({ done: false }),
  on: {
    job: (me) => step(me, start('work', 3)),
    status: (me, { from }) => step(me, send(from, { kind: 'answer' })),
  },
  timers: { work: () => step({ done: true }) },
});
const roles = () => ({ client: { count: 1, role: client }, worker: { count: 1, role: worker } });

export const pollingModel = protocol({ name: 'polling', roles });
