// Two bugs: the pointer is written before its file, and `pointer` is missing from `durable`, which hides the first.
import { each, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step } = vocabulary<never, 'db'>();
const db = role({
  initial: () => ({ file: 0, pointer: 0, log: 0 }),
  durable: ['file', 'log'],
  actions: {
    checkpoint: (me) =>
      me.file < 2 && step({ file: me.file + 1, pointer: me.file + 1, log: me.file + 1 }),
  },
});

export const checkpoints = spec(
  protocol({ name: 'checkpoints', roles: () => ({ db: { count: 1, role: db } }) }),
  {
    about: 'the pointer names a file that is on disk',
    faults: { crash: 1, restart: 1, tornWrite: 1 },
    writeOrder: { db: ['log', 'pointer', 'file'] },
    properties: [
      invariant(
        'the file exists',
        each('db', ({ file, pointer }) => pointer <= file),
      ),
    ],
  },
);
