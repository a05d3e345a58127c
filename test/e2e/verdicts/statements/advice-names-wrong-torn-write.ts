// A database tolerates a torn record, but in the variant not a second torn write during its recovery.

import { reachable, some, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'db'>();
type Db = { header: boolean; body: boolean; manifestLog: number; sentinel: boolean; open: boolean };
const db = role<Db>({
  initial: () => ({ header: false, body: false, manifestLog: 1, sentinel: false, open: true }),
  durable: ['header', 'body', 'manifestLog', 'sentinel'],
  actions: {
    put: (me) =>
      me.open && me.manifestLog === 1 && !me.header && step({ ...me, header: true, body: true }),
    finishRecovery: (me) => !me.open && step({ ...me, open: true, manifestLog: 2, sentinel: true }),
  },
  recover: (me) => {
    const corrupt = me.header !== me.body;
    if (corrupt && !me.sentinel && me.manifestLog > 1)
      throw new Error('the manifest is ahead of the log');
    return step({ ...me, open: false });
  },
});

export const twoTornWrites = spec(
  protocol({
    name: 'advice-names-wrong-torn-write',
    roles: () => ({ db: { count: 1, role: db } }),
  }),
  {
    about: 'a second crash, during recovery',
    faults: { crash: 2, restart: 2, tornWrite: 2 },
    writeOrder: { db: ['sentinel', 'manifestLog'] },
    properties: [
      reachable(
        'recovers from a corrupt log',
        some('db', (d) => d.header !== d.body && d.manifestLog === 2),
      ),
    ],
    variants: {
      bug: {
        writeOrder: { db: ['manifestLog', 'sentinel'] },
        violates: 'no function throws an exception',
      },
    },
  },
);
