import { UsageError } from '../../language/errors.ts';
import type { RecordedTransaction } from './transaction.ts';

/** An append to a list, and its place there as far as it is known. */
export interface Append {
  readonly key: string;
  readonly value: number;
  /** Its transaction, as an index of the history. */
  readonly by: number;
  /** Its index in the operations of the transaction. */
  readonly at: number;
  /** What the same transaction did before with the list: its last append, or else what it had read last. */
  readonly earlier: Append | undefined;
  readonly read: Read | undefined;
  /** The next append of the same transaction to the list. */
  later?: Append;
  /** What is before it in the list; `START` if it is the first there. */
  previous?: Place | undefined;
  /** A transaction that read it there. */
  reader?: number;
}

/** The place before the first append of a list. */
export const START = 'start';

/** A place in a list: the append before it. */
export type Place = Append | typeof START;

/** A list that a transaction read. */
export interface Read {
  readonly by: number;
  /** The index of the operation. */
  readonly at: number;
  readonly values: readonly number[];
  /** What the transaction itself had appended last. */
  readonly own: Append | undefined;
  readonly isLast: boolean;
}

/** All appends to the list of a key, and all reads of it. */
export interface List {
  readonly key: string;
  readonly appends: ReadonlyMap<number, Append>;
  readonly reads: readonly Read[];
}

/** A list while it is collected. */
interface Growing extends List {
  readonly appends: Map<number, Append>;
  readonly reads: Read[];
}

/** @throws UsageError if a value was appended to a list twice: nobody could tell who appended it */
export function listsIn(history: readonly RecordedTransaction[]): readonly List[] {
  const lists = new Map<string, Growing>();
  for (const [by, { operations, answers, isLast = false }] of history.entries()) {
    // What the transaction did last with each list.
    const appended = new Map<string, Append>();
    const read = new Map<string, Read>();
    for (const [at, { key, value }] of operations.entries()) {
      const list: Growing = lists.get(key) ?? { key, appends: new Map(), reads: [] };
      lists.set(key, list);
      const own = appended.get(key);
      const values = answers?.[at];
      if (value !== undefined) {
        const append: Append = { key, value, by, at, earlier: own, read: read.get(key) };
        addAppend(history, list, append);
        appended.set(key, append);
      } else if (values !== undefined) {
        const one = { by, at, values, own, isLast };
        list.reads.push(one);
        read.set(key, one);
      }
    }
  }
  return [...lists.values()];
}

function addAppend(
  history: readonly RecordedTransaction[],
  { key, appends }: Growing,
  append: Append,
): void {
  const other = appends.get(append.value);
  if (other !== undefined) {
    const [one, another] = [other, append].map(({ by }) => history[by]!.client);
    throw new UsageError(
      `${append.value} is appended to ${key} twice, by ${one} and ${another}. Append each value only once, because values identify the transaction that wrote them.`,
    );
  }
  if (append.earlier !== undefined) append.earlier.later = append;
  appends.set(append.value, append);
}

/** The place at the end of a list that was read. */
export const endOf = ({ appends }: List, { values }: Read): Place =>
  appends.get(values.at(-1) ?? Number.NaN) ?? START;
