import fc from 'fast-check';
import type {
  Operation,
  RecordedTransaction,
} from '../../../../checker/systems/transactions/transaction.ts';

/** What a transaction does, and how the store treats it. */
const transaction = fc.record({
  steps: fc.array(
    fc.record({ isRead: fc.boolean(), key: fc.constantFrom('x', 'y'), age: fc.nat(2) }),
    {
      minLength: 1,
      maxLength: 3,
    },
  ),
  /** How many transactions its snapshot is behind. */
  age: fc.nat(2),
  ends: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'refused', 'unknown'),
  /** What it appended stays though it was refused, or is lost. */
  isWrong: fc.nat(9).map((one) => one === 0),
  early: fc.nat(5),
  late: fc.nat(5),
});

/** How careless a store is. */
const store = fc.record({
  /** Each read has a snapshot of its own. */
  isTorn: fc.boolean(),
  /** An append replaces the list by what the transaction had found. */
  overwrites: fc.boolean(),
  isReadInTheEnd: fc.boolean(),
});

/** Small histories of stores that read old data, overwrite appends, or keep what they refused. */
export const histories: fc.Arbitrary<readonly RecordedTransaction[]> = fc
  .tuple(store, fc.array(transaction, { minLength: 2, maxLength: 4 }))
  .map(([{ isTorn, overwrites, isReadInTheEnd }, all]) => {
    type Lists = Readonly<Record<string, readonly number[]>>;
    const past: Lists[] = [{}];
    let value = 0;
    const history = all.map(
      ({ steps, age, ends, isWrong, early, late }, at): RecordedTransaction => {
        const behind = (by: number) => past[Math.max(0, past.length - 1 - by)]!;
        const now = behind(0);
        let own: Lists = {};
        const answers = steps.map(({ isRead, key, age: other }) => {
          const found = own[key] ?? behind(isTorn ? other : age)[key] ?? [];
          if (isRead) return found;
          value++;
          own = { ...own, [key]: [...(overwrites ? found : (own[key] ?? now[key] ?? [])), value] };
          return undefined;
        });
        const first = value - answers.filter((answer) => answer === undefined).length;
        let next = first;
        const operations = steps.map(
          ({ isRead, key }): Operation =>
            isRead ? { kind: 'read', key } : { kind: 'append', key, value: ++next },
        );
        if ((ends === 'ok') !== isWrong) past.push({ ...now, ...own });
        const begun = { client: `${at}`, operations, from: 10 * at - 5 * early };
        const to = 10 * at + 1 + 5 * late;
        return ends === 'unknown' ? begun : { ...begun, to, ...(ends === 'ok' && { answers }) };
      },
    );
    const last = ['x', 'y'].map(
      (key): RecordedTransaction => ({
        ...{ client: 'end', operations: [{ kind: 'read', key }], from: 100, to: 101 },
        ...{ answers: [past.at(-1)![key] ?? []], isLast: true },
      }),
    );
    return isReadInTheEnd ? [...history, ...last] : history;
  });
