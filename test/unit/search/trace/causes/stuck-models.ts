// Models that make no progress, each for another kind of reason. A comment labels each line that a report must quote.
import { List, Map, Set } from 'immutable';
import {
  behaviour,
  deadlockFree,
  each,
  eventually,
  forEach,
  invariant,
  type ProcessId,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';

export const forks = spec(
  system({
    name: 'forks',
    define: () =>
      behaviour(
        { at: List(['idle', 'idle']), free: Set([0, 1]) },
        {
          eat: forEach(
            [0, 1],
            ({ at }, seat) =>
              at.get(seat) === 'both' && { at: at.set(seat, 'idle'), free: Set([0, 1]) },
          ),
          takeLeft: forEach([0, 1], ({ at, free }, seat) => {
            if (at.get(seat) !== 'idle' || !free.has(seat)) return undefined;
            return { at: at.set(seat, 'left'), free: free.delete(seat) };
          }),
          takeRight: forEach([0, 1], ({ at, free }, seat) => {
            if (at.get(seat) !== 'left') return undefined;
            if (!free.has(1 - seat)) return undefined; // right
            return { at: at.set(seat, 'both'), free: free.delete(1 - seat) };
          }),
        },
      ),
  }),
  { about: 'a deadlock', properties: [deadlockFree('all eat')] },
);

export const starvation = spec(
  system({
    name: 'starvation',
    define: () =>
      behaviour(
        { readers: 0, isWritten: false },
        {
          read: ({ readers }) => ({ readers: readers > 0 ? 0 : 1 }),
          write: (s) => !s.isWritten && s.readers === 0 && { isWritten: true }, // write
        },
      ),
  }),
  {
    about: 'a cycle starves an action',
    properties: [
      eventually('it is written', (s) => s.isWritten, { fairness: weak('read', 'write') }),
    ],
  },
);

const { role, protocol, step, send, sendAll } = vocabulary<
  { readonly kind: 'ask' } | { readonly kind: 'ack' },
  'leader' | 'replica'
>();

interface Leader {
  readonly acks: Set<ProcessId>;
  readonly isDone: boolean;
}

function count(leader: Leader, from: ProcessId, needed: number) {
  const acks = leader.acks.add(from);
  if (acks.size > needed) return step({ acks, isDone: true }); // quorum
  return step({ ...leader, acks });
}

/** Its branch is no effect of the handler, and must not be quoted. */
const neededBy = ({ isDone }: Leader) => (isDone ? 0 : 2);

export const quorum = spec(
  protocol({
    name: 'quorum',
    roles: () => ({
      leader: {
        count: 1,
        role: role<Leader>({
          initial: ({ all }) =>
            step({ acks: Set(), isDone: false }, ...sendAll(all('replica'), { kind: 'ask' })),
          on: { ack: (leader, { from }) => count(leader, from, neededBy(leader)) },
        }),
      },
      replica: {
        count: 2,
        role: role<boolean>({
          initial: () => false,
          on: { ask: (_, { from }) => step(true, send(from, { kind: 'ack' })) },
        }),
      },
    }),
  }),
  {
    about: 'a handler waits for too many replies',
    properties: [
      eventually(
        'it is done',
        each('leader', ({ isDone }) => isDone),
        { fairness: weak('deliver') },
      ),
    ],
  },
);

export const early = spec(
  protocol({
    name: 'early',
    roles: () => ({
      leader: {
        count: 1,
        role: role<boolean>({
          initial: ({ all }) => step(false, ...sendAll(all('replica'), { kind: 'ask' })),
          on: { ack: () => step(true) },
        }),
      },
      replica: {
        count: 1,
        role: role<boolean>({
          initial: () => false,
          actions: { boot: () => step(true) },
          on: { ask: (isReady, { from }) => isReady && step(true, send(from, { kind: 'ack' })) }, // ready
        }),
      },
    }),
  }),
  {
    about: 'a handler ignores a message',
    properties: [
      eventually(
        'it is done',
        each('leader', (isDone) => isDone),
        { fairness: weak('deliver', 'boot') },
      ),
    ],
  },
);

export const keys = spec(
  system({
    name: 'key-dropped',
    define: () =>
      behaviour(
        {
          cloud: Map<string, number>([
            ['old', 0],
            ['new', 0],
          ]),
          tombstones: Map<string, number>(),
        },
        {
          remove: forEach(
            ['old', 'new'],
            (s, id) =>
              s.cloud.has(id) && { cloud: s.cloud.delete(id), tombstones: s.tombstones.set(id, 0) },
          ),
        },
      ),
  }),
  { about: 'data ids as members', properties: [invariant('kept', (s) => s.tombstones.isEmpty())] },
);
