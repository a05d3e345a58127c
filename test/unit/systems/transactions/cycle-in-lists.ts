import type { RecordedTransaction } from '../../../../checker/systems/transactions/transaction.ts';

type Lists = ReadonlyMap<string, readonly number[]>;

/** Whether the lists of a database show that each transaction comes before the next one, and the last one before the first. */
export const isCycleIn = (lists: Lists, all: readonly RecordedTransaction[]): boolean =>
  all.length > 1 && all.every((one, at) => isBefore(lists, one, all[(at + 1) % all.length]!));

/** Whether the other one read or followed an append of the one, or appended what the one did not see. */
function isBefore(lists: Lists, one: RecordedTransaction, other: RecordedTransaction): boolean {
  /** How many elements of its list an operation has left behind it: up to its own append, or those that it read. */
  const placesIn = ({ operations, answers }: RecordedTransaction) =>
    operations.map(({ kind, key, value }, at) => ({
      ...{ kind, key },
      place: value === undefined ? (answers?.[at]?.length ?? 0) : placeOf(lists, key, value),
    }));
  return placesIn(one).some((mine) =>
    placesIn(other).some(
      (its) =>
        mine.key === its.key &&
        (mine.kind === 'read'
          ? its.kind === 'append' && mine.place < its.place
          : its.kind === 'read'
            ? mine.place <= its.place
            : mine.place < its.place),
    ),
  );
}

function placeOf(lists: Lists, key: string, value: number): number {
  const at = lists.get(key)?.indexOf(value) ?? -1;
  if (at < 0) throw new Error(`${value} is not in ${key}`);
  return at + 1;
}
