import type { Level } from '../../../../checker/systems/transactions/levels.ts';
import type { RecordedTransaction } from '../../../../checker/systems/transactions/transaction.ts';

type Values = readonly number[];

type Lists = Readonly<Record<string, Values>>;

/**
 * Whether the transactions of a history can have run as a level allows, by its plain meaning: they take effect one after the other, and those
 * that were refused take none. Each append is added to the list as it is then. Tries all orders, and in each all that a transaction may find.
 */
export function isAllowed(history: readonly RecordedTransaction[], level: Level): boolean {
  const certain = history.filter(({ answers }) => answers !== undefined);
  const unknown = history.filter(({ to }) => to === undefined);
  return subsets(unknown).some((effective) => continues([...certain, ...effective], [{}], level));
}

/** Whether some order of the rest explains its answers. @param past the lists after each of the transactions so far */
function continues(
  rest: readonly RecordedTransaction[],
  past: readonly Lists[],
  level: Level,
): boolean {
  return (
    rest.length === 0 ||
    rest.some((one) => {
      const others = rest.filter((other) => other !== one);
      // All that were answered had ended before.
      if (one.isLast && others.some(({ answers, isLast }) => answers && !isLast)) return false;
      if (level === 'strictly serializable' && others.some(({ to = Infinity }) => to < one.from))
        return false;
      return resultsOf(one, past, level).some((lists) =>
        continues(others, [...past, lists], level),
      );
    })
  );
}

/** The lists that a transaction may leave; none if nothing explains its answers. */
function resultsOf(
  one: RecordedTransaction,
  past: readonly Lists[],
  level: Level,
): readonly Lists[] {
  const now = past.at(-1)!;
  if (level === 'read committed' && !one.isLast) return runs(one, 0, past, now, {});
  // Serializable: it finds the lists as they are. Snapshot isolation: as they were at some moment, if nobody has appended since to a list to
  // which it appends.
  const appended = one.operations.flatMap(({ kind, key }) => (kind === 'append' ? key : []));
  const snapshots = level === 'snapshot isolation' && !one.isLast ? past : [now];
  const allowed = snapshots.filter((then) =>
    appended.every((key) => (then[key] ?? []).length === (now[key] ?? []).length),
  );
  return allowed.flatMap((then) => runs(one, 0, [then], now, {}));
}

/**
 * Runs the operations from an index on.
 * @param found the lists that an operation may find, unless the transaction has appended to the list before
 * @param own the lists to which the transaction has appended
 */
function runs(
  one: RecordedTransaction,
  at: number,
  found: readonly Lists[],
  now: Lists,
  own: Lists,
): readonly Lists[] {
  const operation = one.operations[at];
  if (operation === undefined) return [{ ...now, ...own }];
  const { key, value } = operation;
  if (value !== undefined) {
    const list = own[key] ?? now[key] ?? [];
    return runs(one, at + 1, found, now, { ...own, [key]: [...list, value] });
  }
  const lists = own[key] ? [own[key]] : found.map((then) => then[key] ?? []);
  return lists.flatMap((list) => {
    const isRight = one.answers === undefined || String(one.answers[at]) === String(list);
    return isRight ? runs(one, at + 1, found, now, own) : [];
  });
}

const subsets = <Item>(items: readonly Item[]): readonly (readonly Item[])[] => {
  const [first, ...others] = items;
  if (first === undefined) return [[]];
  return subsets(others).flatMap((some) => [some, [first, ...some]]);
};
