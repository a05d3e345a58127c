/**
 * Finds the anomalies of a list-append history that a single list reveals, such as dirty reads, duplicate elements and incompatible orders.
 * They need no dependency graph.
 */

import { getOrCreate } from '../../language/collections.ts';
import type { Anomaly } from './levels.ts';
import {
  type Append,
  endPosition,
  type ListHistory,
  type ListPosition,
  type ListRead,
  START,
} from './lists.ts';
import { isAborted, type RecordedTransaction } from './transaction.ts';

/** Finds a read that is invalid in every order of the transactions. As a side effect, records the position of each append that was read. */
export function findInvalidRead(
  history: readonly RecordedTransaction[],
  lists: readonly ListHistory[],
): Anomaly | undefined {
  for (const list of lists) {
    const next = new Map<ListPosition, Append>();
    for (const read of list.reads) {
      const anomaly = checkElements(history, list, read, next) ?? checkEnd(list, read);
      if (anomaly !== undefined) return anomaly;
    }
  }
  return undefined;
}

/** @param next the append that follows each position, as far as reads show it */
function checkElements(
  history: readonly RecordedTransaction[],
  { key, appends }: ListHistory,
  read: ListRead,
  next: Map<ListPosition, Append>,
): Anomaly | undefined {
  let previous: ListPosition = START;
  for (const value of read.values) {
    const append = appends.get(value);
    if (append === undefined) {
      const reason = `T1 read ${value} in ${key}, but no transaction appended it.`;
      return createAnomaly('unknown value', [read.txn], reason);
    }
    const anomaly =
      checkWriter(history, append, read) ?? checkPosition(append, previous, read, next);
    if (anomaly !== undefined) return anomaly;
    previous = append;
  }
  return undefined;
}

function checkWriter(
  history: readonly RecordedTransaction[],
  { key, value, txn: writer, opIndex: appendIndex }: Append,
  { txn, opIndex }: ListRead,
): Anomaly | undefined {
  if (writer === txn && appendIndex > opIndex)
    return createAnomaly('early append', [txn], `T1 read ${value} in ${key} before appending it.`);
  if (!isAborted(history[writer]!)) return undefined;
  const reason = `T1 read ${value} in ${key}, but T2, which appended it, was aborted.`;
  return createAnomaly('dirty read', [txn, writer], reason);
}

/** Records the position of an append. It must be the same in all reads, and the appends of one transaction must be adjacent. */
function checkPosition(
  append: Append,
  previous: ListPosition,
  read: ListRead,
  next: Map<ListPosition, Append>,
): Anomaly | undefined {
  const { txn } = read;
  append.predecessor ??= previous;
  append.reader ??= txn;
  if (append.predecessor !== previous) return positionConflict(append, previous, read);
  if (append.previousInTxn !== undefined)
    return append.previousInTxn === previous
      ? undefined
      : intermediateRead(txn, append.previousInTxn, append);
  if (previous !== START && previous.nextInTxn)
    return intermediateRead(txn, previous, previous.nextInTxn);
  const other = getOrCreate(next, previous, () => append);
  return other === append ? undefined : successorConflict(append, other, previous, read);
}

function positionConflict(
  { key, value, ...known }: Append,
  previous: ListPosition,
  { txn, values }: ListRead,
) {
  if (values.indexOf(value) < values.lastIndexOf(value)) {
    const reason = `T1 read ${value} in ${key} twice, but it was appended only once.`;
    return createAnomaly('repeated append', [txn], reason);
  }
  const [first, second] = [previous, known.predecessor].map((position) =>
    typeof position === 'object' ? `after ${position.value}` : 'first',
  );
  const label = known.reader === txn ? 'T1' : 'T2';
  const reason = `In ${key}, T1 read ${value} ${first}, and ${label} read it ${second}.`;
  return createAnomaly('two orders', [txn, known.reader ?? txn], reason);
}

function successorConflict(
  { key, value }: Append,
  other: Append,
  previous: ListPosition,
  { txn }: ListRead,
): Anomaly {
  const position = previous === START ? 'first' : `after ${previous.value}`;
  const reason = `In ${key}, T1 read ${value} ${position}, and T2 read ${other.value} there.`;
  return createAnomaly('two orders', [txn, other.reader ?? txn], reason);
}

function checkEnd(list: ListHistory, read: ListRead): Anomaly | undefined {
  const { txn, values, ownAppend } = read;
  if (ownAppend !== undefined && !values.includes(ownAppend.value)) {
    const reason = `T1 appended ${ownAppend.value} to ${list.key}, but its next read did not contain that value.`;
    return createAnomaly('forgotten append', [txn], reason);
  }
  const end = endPosition(list, read);
  return end !== START && end.txn !== txn && end.nextInTxn
    ? intermediateRead(txn, end, end.nextInTxn)
    : undefined;
}

function intermediateRead(txn: number, first: Append, second: Append): Anomaly {
  const label = first.txn === txn ? 'T1' : 'T2';
  const reason = `${label} appended ${first.value} and then ${second.value} to ${first.key}, but T1 did not read them next to each other.`;
  return createAnomaly('half a transaction', [txn, first.txn], reason);
}

const createAnomaly = (
  name: Anomaly['name'],
  transactions: readonly number[],
  reason: string,
): Anomaly => ({
  name,
  transactions: [...new Set(transactions)],
  explanation: [reason],
});
