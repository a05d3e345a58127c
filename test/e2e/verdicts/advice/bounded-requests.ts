// A sync service acknowledges a client's write checkpoint once replication has passed its position.
// The bound on uploads prunes a delivery, which is fair.

import {
  atMost,
  each,
  leadsTo,
  reachable,
  rulebook,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

type Message =
  | { kind: 'request' }
  | { kind: 'emit' }
  | { kind: 'position'; lsn: number }
  | { kind: 'wal'; lsn: number }
  | { kind: 'store'; lsn: number; id: number }
  | { kind: 'stored'; id: number }
  | { kind: 'created'; id: number }
  | { kind: 'checkpoint'; id: number };
const { role, protocol, step, send } = vocabulary<
  Message,
  'client' | 'api' | 'source' | 'storage'
>();

const rules = rulebook({ emitsAgain: () => true });

const clientWith = (uploads: number) =>
  role<{ waiting: boolean; wanted: number | null; seen: number }>({
    initial: () => ({ waiting: false, wanted: null, seen: 0 }),
    actions: {
      upload: (me) =>
        me.seen < uploads &&
        !me.waiting &&
        step({ ...me, waiting: true, wanted: null }, send('api', { kind: 'request' })),
    },
    on: {
      created: (me, { id }) => step({ ...me, wanted: id, waiting: me.seen < id }),
      checkpoint: (me, { id }) =>
        step({ ...me, seen: id, waiting: me.waiting && (me.wanted === null || id < me.wanted) }),
    },
  });
const api = role<{ next: number; busy: boolean }>({
  initial: () => ({ next: 0, busy: false }),
  on: {
    request: (me) => step({ next: me.next + 1, busy: true }, send('source', { kind: 'emit' })),
    position: (me, { lsn }) =>
      me.busy && step({ ...me, busy: false }, send('storage', { kind: 'store', lsn, id: me.next })),
    stored: (me, { id }) =>
      step(
        me,
        rules.emitsAgain() && send('source', { kind: 'emit' }),
        send('client', { kind: 'created', id }),
      ),
  },
});
const source = role<number>({
  initial: () => 0,
  on: {
    emit: (lsn, { from }) =>
      step(
        lsn + 1,
        send(from, { kind: 'position', lsn: lsn + 1 }),
        send('storage', { kind: 'wal', lsn: lsn + 1 }),
      ),
  },
});
const storage = role<{ row: { id: number; lsn: number } | null }>({
  initial: () => ({ row: null }),
  on: {
    store: (_, { from, id, lsn }) => step({ row: { id, lsn } }, send(from, { kind: 'stored', id })),
    wal: (me, { lsn }) =>
      me.row !== null &&
      me.row.lsn <= lsn &&
      step(me, send('client', { kind: 'checkpoint', id: me.row.id })),
  },
});
const one = <R>(role: R) => ({ count: 1, role });
const modelWith = (uploads: number) =>
  protocol({
    name: 'bounded-requests',
    rules,
    roles: () => ({
      client: one(clientWith(uploads)),
      api: one(api),
      source: one(source),
      storage: one(storage),
    }),
  });

/** @param uploads the limit of a guard on the client */
export const writeCheckpoint = (uploads: number) =>
  spec(modelWith(uploads), {
    about: 'a write checkpoint reaches the client',
    network: 'fifo',
    bounds: { uploads: atMost(2, 'api', ({ next }) => next) },
    properties: [
      leadsTo(
        'an upload is acknowledged',
        each('client', (c) => c.waiting),
        each('client', (c) => !c.waiting),
        { fairness: weak('deliver') },
      ),
      reachable(
        'two are acknowledged',
        some('client', (c) => c.seen === 2),
      ),
    ],
    variants: { bug: { set: { emitsAgain: false }, violates: 'an upload is acknowledged' } },
  });
