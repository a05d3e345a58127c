/**
 * Finds the anomalies of a list-append history that a single list reveals, such as dirty reads, duplicate elements and incompatible orders.
 * They need no dependency graph.
 */

import type { Anomaly } from './levels.ts';
import { type Append, endOf, type List, type Place, type Read, START } from './lists.ts';
import { isRefused, type RecordedTransaction } from './transaction.ts';

/** Finds a read that is invalid in every order of the transactions. As a side effect, records the position of each append that was read. */
export function wrongAnswer(
  history: readonly RecordedTransaction[],
  lists: readonly List[],
): Anomaly | undefined {
  for (const list of lists) {
    const next = new Map<Place, Append>();
    for (const read of list.reads) {
      const wrong = wrongPlace(history, list, read, next) ?? wrongEnd(list, read);
      if (wrong !== undefined) return wrong;
    }
  }
  return undefined;
}

/** @param next the append that follows each position, as far as reads show it */
function wrongPlace(
  history: readonly RecordedTransaction[],
  { key, appends }: List,
  read: Read,
  next: Map<Place, Append>,
): Anomaly | undefined {
  let previous: Place = START;
  for (const value of read.values) {
    const append = appends.get(value);
    if (append === undefined) {
      const why = `T1 read ${value} in ${key}, but no transaction appended it.`;
      return wrong('unknown value', [read.by], why);
    }
    const found = wrongAppend(history, append, read) ?? misplaced(append, previous, read, next);
    if (found !== undefined) return found;
    previous = append;
  }
  return undefined;
}

function wrongAppend(
  history: readonly RecordedTransaction[],
  { key, value, by: writer, at: appended }: Append,
  { by, at }: Read,
): Anomaly | undefined {
  if (writer === by && appended > at)
    return wrong('early append', [by], `T1 read ${value} in ${key} before appending it.`);
  if (!isRefused(history[writer]!)) return undefined;
  const why = `T1 read ${value} in ${key}, but T2, which appended it, was aborted.`;
  return wrong('dirty read', [by, writer], why);
}

/** Records the position of an append. It must be the same in all reads, and the appends of one transaction must be adjacent. */
function misplaced(
  append: Append,
  previous: Place,
  read: Read,
  next: Map<Place, Append>,
): Anomaly | undefined {
  const { by } = read;
  append.previous ??= previous;
  append.reader ??= by;
  if (append.previous !== previous) return otherPlace(append, previous, read);
  if (append.earlier !== undefined)
    return append.earlier === previous ? undefined : half(by, append.earlier, append);
  if (previous !== START && previous.later) return half(by, previous, previous.later);
  const other = next.get(previous) ?? append;
  next.set(previous, other);
  return other === append ? undefined : twoNext(append, other, previous, read);
}

function otherPlace({ key, value, ...known }: Append, previous: Place, { by, values }: Read) {
  if (values.indexOf(value) < values.lastIndexOf(value))
    return wrong(
      'repeated append',
      [by],
      `T1 read ${value} in ${key} twice, but it was appended only once.`,
    );
  const [one, other] = [previous, known.previous].map((place) =>
    typeof place === 'object' ? `after ${place.value}` : 'first',
  );
  const who = known.reader === by ? 'T1' : 'T2';
  return wrong(
    'two orders',
    [by, known.reader ?? by],
    `In ${key}, T1 read ${value} ${one}, and ${who} read it ${other}.`,
  );
}

function twoNext({ key, value }: Append, other: Append, previous: Place, { by }: Read): Anomaly {
  const where = previous === START ? 'first' : `after ${previous.value}`;
  return wrong(
    'two orders',
    [by, other.reader ?? by],
    `In ${key}, T1 read ${value} ${where}, and T2 read ${other.value} there.`,
  );
}

function wrongEnd(list: List, read: Read): Anomaly | undefined {
  const { by, values, own } = read;
  if (own !== undefined && !values.includes(own.value))
    return wrong(
      'forgotten append',
      [by],
      `T1 appended ${own.value} to ${list.key}, but its next read did not contain that value.`,
    );
  const end = endOf(list, read);
  return end !== START && end.by !== by && end.later ? half(by, end, end.later) : undefined;
}

function half(by: number, one: Append, other: Append): Anomaly {
  const who = one.by === by ? 'T1' : 'T2';
  return wrong(
    'half a transaction',
    [by, one.by],
    `${who} appended ${one.value} and then ${other.value} to ${one.key}, but T1 did not read them next to each other.`,
  );
}

const wrong = (name: Anomaly['name'], transactions: readonly number[], why: string): Anomaly => ({
  name,
  transactions: [...new Set(transactions)],
  why: [why],
});
