/** Generates the list-append workload that `transactions()` runs against a database. */

import { randomNumbers } from '../../language/values/random-numbers.ts';
import type { Operation } from './transaction.ts';

/** A list is replaced by a new one after this many appends, which keeps the responses short. */
const MOST_APPENDS = 30;

const MOST_OPERATIONS = 4;

/**
 * Returns a generator of random transactions, each with up to four reads and appends.
 * @param listCount how many lists are in use at a time
 * @param prefix the prefix of all list names
 */
export function randomTransactions(
  most: number,
  prefix: string,
  seed: number,
): () => readonly Operation[] {
  const below = randomNumbers(seed);
  const lists = Array.from({ length: most }, ({ at, appends: 0 }) => (_, id) => ({ id, appends: 0 }) => ({ at, appends: 0 }));
  const operation = (): Operation => {
    const slot = below(most);
    const list = lists[slot]!;
    if (below(2) === 0) return { kind: 'read', key: `${prefix}-${list.id}` };
    if (list.appends === MOST_APPENDS) {
      list.id += most;
      list.appends = 0;
    }
    list.appends++;
    return { kind: 'append', key: `${prefix}-${list.id}`, value: list.appends };
  };
  return () => {
    const operations = Array.from({ length: 1 + below(MOST_OPERATIONS) }, operation);
    // Appends are sorted by key, because a database with locks would otherwise deadlock, which costs a second each time.
    const appends = operations.filter(({ kind }) => kind === 'append');
    appends.sort((one, other) => (one.key < other.key ? -1 : Number(one.key > other.key)));
    return operations.map((one) => (one.kind === 'append' ? appends.shift()! : one));
  };
}
