/** Indexes the appends, reads and responses of a list-append history by key, to infer the order of its transactions. */

import { getOrCreate } from '../../language/collections.ts';
import { UsageError } from '../../language/errors.ts';
import type { RecordedTransaction } from './transaction.ts';

/** An append to a list, and its position there as far as it is known. */
export interface Append {
  readonly key: string;
  readonly value: number;
  /** Its transaction, as an index of the history. */
  readonly txn: number;
  /** Its index in the operations of the transaction. */
  readonly opIndex: number;
  /** The same transaction's previous append to the list, and its latest read of the list. */
  readonly previousInTxn: Append | undefined;
  readonly read: ListRead | undefined;
  /** The next append of the same transaction to the list. */
  nextInTxn?: Append;
  /** Its predecessor in the list; `START` if it is the first element. */
  predecessor?: ListPosition | undefined;
  /** A transaction that read it there. */
  reader?: number;
}

/** The position before the first element of a list. */
export const START = 'start';

/** A position in a list, identified by the append before it. */
export type ListPosition = Append | typeof START;

/** A list that a transaction read. */
export interface ListRead {
  readonly txn: number;
  /** The index of the operation. */
  readonly opIndex: number;
  readonly values: readonly number[];
  /** The transaction's own latest append to the list. */
  readonly ownAppend: Append | undefined;
  /** Whether it is a final read, after all other transactions. */
  readonly isLast: boolean;
}

/** All appends to the list of a key, and all reads of it. */
export interface ListHistory {
  readonly key: string;
  readonly appends: ReadonlyMap<number, Append>;
  readonly reads: readonly ListRead[];
}

interface MutableListHistory extends ListHistory {
  readonly appends: Map<number, Append>;
  readonly reads: ListRead[];
}

/** @throws UsageError if a value was appended to a list twice, because its writer would be ambiguous */
export function indexLists(history: readonly RecordedTransaction[]): readonly ListHistory[] {
  const lists = new Map<string, MutableListHistory>();
  for (const [txn, { operations, answers: responses, isLast = false }] of history.entries()) {
    // The transaction's latest append to each list, and its latest read of it.
    const lastAppends = new Map<string, Append>();
    const read = new Map<string, ListRead>();
    for (const [opIndex, { key, value }] of operations.entries()) {
      const list = getOrCreate(lists, key, () => ({ key, appends: new Map(), reads: [] }));
      const ownAppend = lastAppends.get(key);
      const values = responses?.[opIndex];
      if (value !== undefined) {
        const append: Append = {
          key,
          value,
          txn,
          opIndex,
          previousInTxn: ownAppend,
          read: read.get(key),
        };
        addAppend(history, list, append);
        lastAppends.set(key, append);
      } else if (values !== undefined) {
        const listRead = { txn, opIndex, values, ownAppend, isLast };
        list.reads.push(listRead);
        read.set(key, listRead);
      }
    }
  }
  return [...lists.values()];
}

function addAppend(
  history: readonly RecordedTransaction[],
  { key, appends }: MutableListHistory,
  append: Append,
): void {
  const other = appends.get(append.value);
  if (other !== undefined) {
    const [first, second] = [other, append].map(({ txn }) => history[txn]!.client);
    throw new UsageError(
      `${append.value} is appended to ${key} twice, by ${first} and ${second}. Append each value only once, because values identify the transaction that wrote them.`,
    );
  }
  if (append.previousInTxn !== undefined) append.previousInTxn.nextInTxn = append;
  appends.set(append.value, append);
}

/** The position at the end of a list that was read. */
export const endPosition = ({ appends }: ListHistory, { values }: ListRead): ListPosition =>
  appends.get(values.at(-1) ?? Number.NaN) ?? START;
