import { invariant, reachable, some, spec, vocabulary } from 'holds';

type Message = { kind: 'copy' | 'ack'; version: number };
const { role, protocol, step, send } = vocabulary<Message, 'primary' | 'backup'>();

const primary = role({
  initial: () => ({ sent: 0, confirmed: 0 }),
  actions: {
    write: (me) =>
      me.sent < 2 &&
      step({ ...me, sent: me.sent + 1 }, send('backup', { kind: 'copy', version: me.sent + 1 })),
  },
  on: { ack: (me, { version }) => step({ ...me, confirmed: Math.max(me.confirmed, version) }) },
});

const backup = role({
  initial: () => ({ stored: 0 }),
  durable: ['stored'],
  on: {
    copy: (me, { from, version }) =>
      step({ stored: Math.max(me.stored, version) }, send(from, { kind: 'ack', version })),
  },
});

const roles = () => ({ primary: { count: 1, role: primary }, backup: { count: 1, role: backup } });

export const backupSpec = spec(protocol({ name: 'backup', roles }), {
  about: 'a primary copies two writes to a backup',
  faults: { loss: 1, duplication: 1 },
  properties: [
    invariant('the backup has every confirmed write', ({ primary, backup }) =>
      primary.every(({ confirmed }) => backup.every(({ stored }) => stored >= confirmed)),
    ),
    reachable('both writes are confirmed', some('primary', ({ confirmed }) => confirmed === 2)),
  ],
});
