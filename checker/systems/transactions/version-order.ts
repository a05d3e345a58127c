/**
 * Infers the version order of each list from the reads of a list-append history, and finds the two-transaction anomalies that need no graph
 * search.
 */

import type { Append, ListHistory, ListRead } from './lists.ts';
import type { RecordedTransaction } from './transaction.ts';

/**
 * Why one transaction precedes another. Besides Adya's three kinds of dependencies, there are:
 * - `inferred write-write`: the first read the list without the second's append, and appended to it too
 * - `unordered writes`: both appended, no read shows the order, and each order leads to a contradiction
 * - `real-time`: the second is a final read
 */
type Reason =
  | 'write-write'
  | 'inferred write-write'
  | 'write-read'
  | 'read-write'
  | 'unordered writes'
  | 'real-time';

/** One transaction precedes another in every serial order that is consistent with the responses. */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly reason: Reason;
  readonly append?: Append | undefined;
}

/** The appends to a list in their order, as far as it is known. */
export interface OrderedList {
  readonly key: string;
  readonly order: readonly Append[];
  /** The appends that took effect later and were never read, so that their order is unknown. */
  readonly unread: readonly Append[];
  /** Each of them returned a prefix of `order`. */
  readonly reads: readonly ListRead[];
}

/**
 * Infers the order of each list. A transaction has committed if it has responses, or if one of its appends was read. It
 * requires that `findInvalidRead` found nothing, so that each read is a prefix of the longest one.
 */
export function inferVersionOrders(
  history: readonly RecordedTransaction[],
  lists: readonly ListHistory[],
): readonly OrderedList[] {
  const readWriters = new Set<number>();
  for (const { appends } of lists)
    for (const { txn, reader } of appends.values()) if (reader !== undefined) readWriters.add(txn);
  const completionTime = ({ txn }: Append) => history[txn]!.to ?? Number.POSITIVE_INFINITY;
  const isUnread = ({ txn, reader }: Append) =>
    reader === undefined && (history[txn]!.answers !== undefined || readWriters.has(txn));
  return lists.map(({ key, appends, reads }) => {
    const longest = reads.reduce<readonly number[]>(
      (best, { values }) => (values.length > best.length ? values : best),
      [],
    );
    const unread = [...appends.values()].filter(isUnread);
    unread.sort((a, b) => completionTime(a) - completionTime(b));
    return { key, order: longest.map((value) => appends.get(value)!), unread, reads };
  });
}

/** Finds a transaction that read its own append followed by another transaction's. */
export function findReadPastOwnAppend(
  lists: readonly OrderedList[],
): readonly Dependency[] | undefined {
  for (const { order, reads } of lists)
    for (const { txn, ownAppend, values } of reads) {
      const last = order[values.length - 1];
      if (ownAppend !== undefined && last !== undefined && last.txn !== txn)
        return [
          { from: txn, to: last.txn, reason: 'write-write', append: last },
          { from: last.txn, to: txn, reason: 'write-read', append: last },
        ];
    }
  return undefined;
}

/**
 * Finds a transaction that read a list and then appended to it, although another one had appended in between. Only its first append counts.
 */
export function findLostUpdate(lists: readonly OrderedList[]): readonly Dependency[] | undefined {
  for (const { order, unread } of lists) {
    const updates = [...order, ...unread].flatMap((append) =>
      append.previousInTxn === undefined && append.read
        ? { append, readLength: append.read.values.length }
        : [],
    );
    // A transaction that had read the whole known order comes next in it. There can be only one.
    const next = updates.find(({ readLength }) => readLength === order.length)?.append;
    for (const { append, readLength } of updates) {
      const missedAppend = order[readLength] ?? next;
      if (missedAppend === undefined || missedAppend.txn === append.txn) continue;
      const reason = readLength < order.length ? 'write-write' : 'read-write';
      return [
        { from: append.txn, to: missedAppend.txn, reason: 'read-write', append: missedAppend },
        { from: missedAppend.txn, to: append.txn, reason, append },
      ];
    }
  }
  return undefined;
}

/**
 * Extends each order with the unread appends of the transactions that made or read its last known append. It requires that `findLostUpdate`
 * found nothing.
 */
export const extendVersionOrders = (lists: readonly OrderedList[]): readonly OrderedList[] =>
  lists.map((list) => {
    const next = list.unread.find(
      ({ previousInTxn, read }) => previousInTxn === undefined && read,
    )?.txn;
    const isNext = ({ txn }: Append) => txn === next || txn === list.order.at(-1)?.txn;
    const nextAppends = list.unread.filter(isNext).sort((a, b) => a.opIndex - b.opIndex);
    const order = [...list.order, ...nextAppends];
    return { ...list, order, unread: list.unread.filter((append) => !isNext(append)) };
  });
