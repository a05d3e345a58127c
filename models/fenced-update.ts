/**
 * A read-modify-write under a lock that expires: a client gets the lock, reads the stock, and writes back one item less.
 * This is the sale of `lost-update.ts` with the lock service of `fencing.ts`.
 *
 * Fencing only the writes is not enough. The holder of token 34 may read before the late write with token 33 arrives. The
 * storage then accepts both writes, since their tokens are in order, and the second overwrites the first. So a read must
 * raise the fence, too. The storage need not reject a read with an old token, because it rejects the write that follows.
 *
 * Left out: the timer of a client, since a pause can defeat it, and releasing the lock before the lease ends. A client tries
 * once: a retry needs a new token and a new read, so it is equivalent to another client.
 */
import { integer, rulebook, vocabulary } from '../checker/index.ts';
import { type LockMessage, lockService } from './fencing.ts';

type Message =
  | LockMessage
  | { readonly kind: 'read' | 'written' | 'rejected'; readonly token: number }
  | { readonly kind: 'stock' | 'write'; readonly token: number; readonly stock: number };

export interface Client {
  readonly at: 'idle' | 'waiting' | 'reading' | 'writing' | 'sold' | 'failed';
}

export interface Storage {
  readonly stock: number;
  /** The highest token that the storage has seen. */
  readonly fence: number;
}

/** The stock at the beginning. */
export const STOCK = 10;

/** The length of a lease in ticks. */
const LEASE = 1;

const rules = rulebook({
  /** A read raises the fence to its token, so that no earlier holder can change what was read. */
  fenceAfterRead: (token: number, fence: number) => (token > fence ? token : fence),

  /** The storage rejects a write only if it has seen a higher token. */
  mayWrite: (token: number, fence: number) => token >= fence,
});

const { role, protocol, step, send, sendAll } = vocabulary<
  Message,
  'lockService' | 'client' | 'storage',
  'lease'
>();

const client = role<Client>({
  initial: () => ({ at: 'idle' }),
  actions: {
    acquire: ({ at }, { all }) =>
      at === 'idle' &&
      step<Client>({ at: 'waiting' }, sendAll(all('lockService'), { kind: 'acquire' })),
  },
  on: {
    refused: ({ at }) => at === 'waiting' && step<Client>({ at: 'failed' }),
    granted: ({ at }, { token }, { all }) =>
      at === 'waiting' &&
      step<Client>({ at: 'reading' }, sendAll(all('storage'), { kind: 'read', token })),
    stock: ({ at }, { from, token, stock }) =>
      at === 'reading' &&
      step<Client>({ at: 'writing' }, send(from, { kind: 'write', token, stock: stock - 1 })),
    written: ({ at }) => at === 'writing' && step<Client>({ at: 'sold' }),
    rejected: ({ at }) => at === 'writing' && step<Client>({ at: 'failed' }),
  },
});

const storage = role<Storage>({
  initial: () => ({ stock: STOCK, fence: 0 }),
  durable: ['stock', 'fence'],
  on: {
    read: ({ stock, fence }, { from, token }) =>
      step(
        { stock, fence: rules.fenceAfterRead(token, fence) },
        send(from, { kind: 'stock', token, stock }),
      ),
    write: (storage, { from, token, stock }) =>
      rules.mayWrite(token, storage.fence)
        ? step({ stock, fence: token }, send(from, { kind: 'written', token }))
        : step(storage, send(from, { kind: 'rejected', token })),
  },
});

export const fencedUpdate = protocol({
  name: 'fenced-update',
  parameters: { clients: integer(2, { from: 1, to: 4 }) },
  rules,
  roles: ({ clients }) => ({
    client: { count: clients, symmetric: true, role: client },
    lockService: { count: 1, role: lockService(LEASE) },
    storage: { count: 1, role: storage },
  }),
});
