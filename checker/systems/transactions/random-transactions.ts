/** Generates the list-append workload that `transactions()` runs against a database. */

import { randomNumbers } from '../../language/values/random-numbers.ts';
import type { Operation } from './transaction.ts';

/** A list is replaced by a new one after this many appends, which keeps the responses short. */
const MAX_APPENDS = 30;

const MAX_OPERATIONS = 4;

/**
 * Returns a generator of random transactions, each with up to four reads and appends.
 * @param listCount how many lists are in use at a time
 * @param prefix the prefix of all list names
 */
export function randomTransactions(
  listCount: number,
  prefix: string,
  seed: number,
): () => readonly Operation[] {
  const randomBelow = randomNumbers(seed);
  const lists = Array.from({ length: listCount }, (_, id) => ({ id, appends: 0 }));
  const operation = (): Operation => {
    const slot = randomBelow(listCount);
    const list = lists[slot]!;
    if (randomBelow(2) === 0) return { kind: 'read', key: `${prefix}-${list.id}` };
    if (list.appends === MAX_APPENDS) {
      list.id += listCount;
      list.appends = 0;
    }
    list.appends++;
    return { kind: 'append', key: `${prefix}-${list.id}`, value: list.appends };
  };
  return () => {
    const operations = Array.from({ length: 1 + randomBelow(MAX_OPERATIONS) }, operation);
    // Appends are sorted by key, because a database with locks would otherwise deadlock, which costs a second each time.
    const appends = operations.filter(({ kind }) => kind === 'append');
    appends.sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)));
    return operations.map((next) => (next.kind === 'append' ? appends.shift()! : next));
  };
}
