import { invariant, rulebook, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<
  { kind: 'ack'; length: number },
  'log' | 'client'
>();
const rules = rulebook({ mayAcknowledge: (written: number, synced: number) => written === synced });

const log = role({
  initial: () => ({ written: 0, synced: 0, acked: 0 }),
  durable: ['synced'],
  recover: (me) => step({ ...me, written: me.synced }),
  actions: {
    append: (me) => me.written < 2 && step({ ...me, written: me.written + 1 }),
    fsync: (me) => step({ ...me, synced: me.written }),
    acknowledge: (me) =>
      me.acked < me.written &&
      rules.mayAcknowledge(me.written, me.synced) &&
      step({ ...me, acked: me.written }, send('client', { kind: 'ack', length: me.written })),
  },
});
const client = role({
  initial: () => 0,
  on: { ack: (acked, { length }) => step(Math.max(acked, length)) },
});
const roles = () => ({ log: { count: 1, role: log }, client: { count: 1, role: client } });

export const fsync = spec(protocol({ name: 'fsync', rules, roles }), {
  about: 'a log acknowledges only the entries that it has synced',
  faults: { crash: 1, restart: 1 },
  crashing: ['log'],
  properties: [
    invariant('acknowledged entries survive', ({ log, client }, { isUp }) =>
      log.every(({ written }, id) => !isUp(id) || client.every((acked) => acked <= written)),
    ),
  ],
  variants: {
    'early-ack': { set: { mayAcknowledge: true }, violates: 'acknowledged entries survive' },
  },
});
