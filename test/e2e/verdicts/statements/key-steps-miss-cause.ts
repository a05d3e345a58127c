// A garbage collector frees the slots in which a stale writer then puts its fence and a record.

import { Map, Set } from 'immutable';
import {
  integer,
  invariant,
  reachable,
  rulebook,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

type Message =
  | { kind: 'open' | 'readEpoch' | 'created' | 'exists' }
  | { kind: 'opened'; epoch: number; next: number }
  | { kind: 'epoch'; epoch: number }
  | { kind: 'create'; id: number; data: string }
  | { kind: 'flush'; epoch: number; upTo: number };
const { role, protocol, step, send } = vocabulary<Message, 'bucket' | 'writer'>();
const rules = rulebook({ mayCollect: (data: string) => data !== 'fence' });
type Bucket = { epoch: number; replayAfter: number; wal: Map<number, string>; l0: Set<string> };
const bucket = role<Bucket>({
  initial: () => ({ epoch: 0, replayAfter: 0, wal: Map(), l0: Set() }),
  actions: {
    gc: (me) =>
      me.wal
        .filter((data, id) => id < me.replayAfter && rules.mayCollect(data))
        .keySeq()
        .toArray()
        .map((id) => step({ ...me, wal: me.wal.delete(id) })),
  },
  on: {
    open: (me, { from }) =>
      step(
        { ...me, epoch: me.epoch + 1 },
        send(from, { kind: 'opened', epoch: me.epoch + 1, next: (me.wal.keySeq().max() ?? 0) + 1 }),
      ),
    readEpoch: (me, { from }) => step(me, send(from, { kind: 'epoch', epoch: me.epoch })),
    create: (me, { from, id, data }) =>
      me.wal.has(id)
        ? step(me, send(from, { kind: 'exists' }))
        : step({ ...me, wal: me.wal.set(id, data) }, send(from, { kind: 'created' })),
    flush: (me, { epoch, upTo }) =>
      epoch === me.epoch &&
      upTo > me.replayAfter &&
      step({
        ...me,
        replayAfter: upTo,
        l0: me.l0.union(
          me.wal.filter((d, id) => d !== 'fence' && id > me.replayAfter && id <= upTo).values(),
        ),
      }),
  },
});
type Writer = {
  at: 'new' | 'opening' | 'fencing' | 'checking' | 'ready' | 'writing' | 'fenced';
  epoch: number;
  next: number;
  acked: Set<string>;
};
const row = (me: Writer) => `e${me.epoch}w${me.acked.size + 1}`;
const writer = role<Writer>({
  initial: () => ({ at: 'new', epoch: 0, next: 0, acked: Set() }),
  actions: {
    open: (me) =>
      me.at === 'new' && step({ ...me, at: 'opening' }, send('bucket', { kind: 'open' })),
    put: (me) =>
      me.at === 'ready' &&
      me.acked.size < 2 &&
      step(
        { ...me, at: 'writing' },
        send('bucket', { kind: 'create', id: me.next, data: row(me) }),
      ),
    flush: (me) =>
      me.at === 'ready' &&
      step(me, send('bucket', { kind: 'flush', epoch: me.epoch, upTo: me.next - 1 })),
  },
  on: {
    opened: (me, { epoch, next }) =>
      step(
        { ...me, at: 'fencing', epoch, next },
        send('bucket', { kind: 'create', id: next, data: 'fence' }),
      ),
    created: (me) =>
      step({
        ...me,
        at: 'ready',
        next: me.next + 1,
        acked: me.at === 'writing' ? me.acked.add(row(me)) : me.acked,
      }),
    exists: (me) =>
      me.at === 'fencing'
        ? step({ ...me, at: 'checking' }, send('bucket', { kind: 'readEpoch' }))
        : step({ ...me, at: 'fenced' }),
    epoch: (me, { epoch }) =>
      epoch > me.epoch
        ? step({ ...me, at: 'fenced' })
        : step(
            { ...me, at: 'fencing', next: me.next + 1 },
            send('bucket', { kind: 'create', id: me.next + 1, data: 'fence' }),
          ),
  },
});

export const lateFence = spec(
  protocol({
    name: 'key-steps-miss-cause',
    rules,
    parameters: { writers: integer(3, { from: 1, to: 4 }) },
    roles: ({ writers }) => ({
      bucket: { count: 1, role: bucket },
      writer: { count: writers, symmetric: true, role: writer },
    }),
  }),
  {
    about: 'writers fence each other with put-if-absent',
    equalMessages: 'merged',
    properties: [
      invariant('acknowledged writes are recoverable', ({ bucket, writer }) =>
        bucket.every((b) =>
          writer.every(({ acked }) =>
            acked.every((w) => b.l0.has(w) || b.wal.some((d, id) => d === w && id > b.replayAfter)),
          ),
        ),
      ),
      reachable(
        'two have written',
        ({ writer }) => writer.count(({ acked }) => acked.size > 0) >= 2,
      ),
    ],
    variants: {
      bug: { set: { mayCollect: true }, violates: 'acknowledged writes are recoverable' },
    },
  },
);
