// A register with one writer, one reader and six symmetric replicas.
import { invariant, type ProcessId, reachable, spec, vocabulary } from 'holds';
import { Map, Set } from 'immutable';

const N = 6;
type Message =
  | { kind: 'put'; tag: number }
  | { kind: 'ack' }
  | { kind: 'get' }
  | { kind: 'got'; tag: number };
const { role, protocol, step, send, sendAll } = vocabulary<
  Message,
  'writer' | 'reader' | 'replica'
>();
const majority = (n: number) => 2 * n > N;

const writer = role<{ acks: Set<ProcessId> }>({
  initial: ({ all }) => step({ acks: Set() }, sendAll(all('replica'), { kind: 'put', tag: 1 })),
  on: { ack: (w, { from }) => !majority(w.acks.size) && step({ acks: w.acks.add(from) }) },
});

const reader = role<{ tags: Map<ProcessId, number>; result: number | null }>({
  initial: ({ all }) =>
    step({ tags: Map(), result: null }, sendAll(all('replica'), { kind: 'get' })),
  on: {
    got: (r, { from, tag }) => {
      if (r.result !== null) return false;
      const tags = r.tags.set(from, tag);
      return step({ tags, result: majority(tags.size) ? tags.max()! : null });
    },
  },
});

const replica = role<{ tag: number }>({
  initial: () => ({ tag: 0 }),
  on: {
    put: (r, { from, tag }) => step({ tag: Math.max(r.tag, tag) }, send(from, { kind: 'ack' })),
    get: (r, { from }) => step(r, send(from, { kind: 'got', tag: r.tag })),
  },
});

const model = protocol({
  name: 'register',
  roles: () => ({
    writer: { count: 1, role: writer },
    reader: { count: 1, role: reader },
    replica: { count: N, role: replica, symmetric: true },
  }),
});

export const registerSpec = spec(model, {
  about: 'reads',
  properties: [
    invariant('a read value is stored', ({ reader, replica }) =>
      reader.every((r) => r.result === null || replica.some((x) => x.tag >= r.result!)),
    ),
    invariant('an acknowledged write is on a majority', ({ writer, replica }) =>
      writer.every((w) => !majority(w.acks.size) || majority(replica.count((x) => x.tag === 1))),
    ),
    reachable('reads the new value', ({ reader }) => reader.some((r) => r.result === 1)),
  ],
});
