import { each, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step } = vocabulary<never, 'db'>();

const db = role({
  initial: () => ({ log: 0, file: 0, pointer: 0, isRecovering: false }),
  durable: ['log', 'file', 'pointer'],
  recover: (me) => step({ ...me, isRecovering: true }),
  actions: {
    append: (me) => !me.isRecovering && me.log < 2 && step({ ...me, log: me.log + 1 }),
    rebuild: (me) =>
      me.isRecovering && step({ ...me, file: me.log, pointer: me.log, isRecovering: false }),
  },
});

const model = protocol({ name: 'torn-recovery', roles: () => ({ db: { count: 1, role: db } }) });

export const tornRecoverySpec = spec(model, {
  about: 'recovery saves the log in a file, and points to it',
  faults: { crash: 2, restart: 2, tornWrite: 1 },
  writeOrder: { db: ['file', 'pointer'] },
  properties: [
    invariant(
      'the pointer has its file',
      each('db', ({ file, pointer }) => pointer <= file),
    ),
  ],
  variants: {
    'pointer-first': {
      writeOrder: { db: ['pointer', 'file'] },
      violates: 'the pointer has its file',
    },
  },
});
