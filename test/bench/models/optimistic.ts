/**
 * Transfers between three accounts under optimistic concurrency control. Most steps depend on a whole table, so memoisation hardly helps.
 * `style` chooses how a table is kept. With 5 transfers, each style has 198,869 states.
 */

import { List, Map, Record } from 'immutable';
import { behaviour, forEach, integer, invariant, spec, system } from '../../../checker/index.ts';

type Identified = { readonly id: number };

/** The operations on a table. Its type differs between the styles, so the model treats it as opaque. */
interface Style<Row, Table = unknown> {
  create(rows: readonly Row[]): Table;
  get(table: Table, id: number): Row;
  put(table: Table, id: number, change: Partial<Row>): Table;
}

const objects = <Row extends Identified>(): Style<Row, { [key: string]: Row }> => ({
  create: (rows) => Object.fromEntries(rows.map((row) => [`k${row.id}`, row])),
  get: (table, id) => table[`k${id}`]!,
  put: (table, id, change) => ({ ...table, [`k${id}`]: { ...table[`k${id}`]!, ...change } }),
});

const indexedArrays = <Row extends Identified>(): Style<Row, readonly Row[]> => ({
  create: (rows) => rows,
  get: (table, id) => table[id]!,
  put: (table, id, change) => table.with(id, { ...table[id]!, ...change }),
});

const searchedArrays = <Row extends Identified>(): Style<Row, readonly Row[]> => ({
  create: (rows) => rows,
  get: (table, id) => table.find((row) => row.id === id)!,
  put: (table, id, change) => table.map((row) => (row.id === id ? { ...row, ...change } : row)),
});

const searchedMaps = <Row extends Identified>(): Style<Row, Map<number, Row>> => ({
  create: (rows) => Map(rows.map((row) => [row.id, row])),
  get: (table, id) => table.find((row) => row.id === id)!,
  put: (table, id, change) => table.map((row) => (row.id === id ? { ...row, ...change } : row)),
});

const searchedLists = <Row extends Identified>(): Style<Row, List<Row>> => ({
  create: (rows) => List(rows),
  get: (table, id) => table.find((row) => row.id === id)!,
  put: (table, id, change) => table.map((row) => (row.id === id ? { ...row, ...change } : row)),
});

const records = <Row extends Identified>(): Style<Row, Record<{ [key: string]: Row }>> => ({
  create: (rows) => Record(objects<Row>().create(rows))(),
  get: (table, id) => table.get(`k${id}`),
  put: (table, id, change) => table.update(`k${id}`, (row) => ({ ...row, ...change })),
});

const STYLES: readonly (<Row extends Identified>() => Style<Row>)[] = [
  objects,
  indexedArrays,
  searchedArrays,
  searchedMaps,
  searchedLists,
  records,
];

type Snapshot = { readonly balance: number; readonly version: number };
type Account = Identified & Snapshot & { readonly owner: number | null };
type Transfer = Identified & {
  readonly phase: 'read' | 'lock' | 'write' | 'abort' | 'committed';
  readonly seen: readonly Snapshot[];
  /** The number of accounts that it has handled in this phase. */
  readonly done: number;
};
type State = { readonly transfers: unknown; readonly accounts: unknown };

const ACCOUNTS = [0, 1, 2];
const accountOf = (transfer: number, index: number) => (transfer + index) % ACCOUNTS.length;

const optimistic = system({
  name: 'optimistic',
  parameters: {
    style: integer(0, { from: 0, to: STYLES.length - 1 }),
    count: integer(5, { from: 2, to: 6 }),
  },
  define({ style, count }) {
    const jobs = STYLES[style]!<Transfer>();
    const bank = STYLES[style]!<Account>();
    const ids = Array.from({ length: count }, (_, id) => id);
    return behaviour<State>(
      {
        transfers: jobs.create(ids.map((id) => ({ id, phase: 'read', seen: [], done: 0 }))),
        accounts: bank.create(ACCOUNTS.map((id) => ({ id, balance: 5, version: 0, owner: null }))),
      },
      {
        read: forEach(ids, ({ transfers, accounts }, id) => {
          const { phase, seen } = jobs.get(transfers, id);
          if (phase !== 'read') return false;
          const { balance, version } = bank.get(accounts, accountOf(id, seen.length));
          return {
            transfers: jobs.put(transfers, id, {
              seen: [...seen, { balance, version }],
              phase: seen.length === 1 ? 'lock' : 'read',
            }),
          };
        }),
        lock: forEach(ids, ({ transfers, accounts }, id) => {
          const { phase, seen, done } = jobs.get(transfers, id);
          if (phase !== 'lock') return false;
          const account = bank.get(accounts, accountOf(id, done));
          if (account.owner !== null || account.version !== seen[done]!.version)
            return { transfers: jobs.put(transfers, id, { phase: 'abort' }) };
          return {
            accounts: bank.put(accounts, account.id, { owner: id }),
            transfers: jobs.put(
              transfers,
              id,
              done === 1 ? { phase: 'write', done: 0 } : { done: 1 },
            ),
          };
        }),
        write: forEach(ids, ({ transfers, accounts }, id) => {
          const { phase, seen, done } = jobs.get(transfers, id);
          if (phase !== 'write') return false;
          const { balance, version } = seen[done]!;
          const change = {
            balance: balance + (done === 0 ? -1 : 1),
            version: version + 1,
            owner: null,
          };
          return {
            accounts: bank.put(accounts, accountOf(id, done), change),
            transfers: jobs.put(transfers, id, done === 1 ? { phase: 'committed' } : { done: 1 }),
          };
        }),
        retry: forEach(ids, ({ transfers, accounts }, id) => {
          const { phase, done } = jobs.get(transfers, id);
          if (phase !== 'abort') return false;
          return {
            accounts: done === 1 ? bank.put(accounts, accountOf(id, 0), { owner: null }) : accounts,
            transfers: jobs.put(transfers, id, { phase: 'read', seen: [], done: 0 }),
          };
        }),
      },
    );
  },
});

export const optimisticSpec = spec(optimistic, {
  about: 'transfers keep the total',
  properties: ({ style }) => {
    const bank = STYLES[style]!<Account>();
    return [
      invariant('the total is kept', ({ accounts }) => {
        const all = ACCOUNTS.map((id) => bank.get(accounts, id));
        return (
          all.some(({ owner }) => owner !== null) ||
          all.reduce((sum, { balance }) => sum + balance, 0) === 15
        );
      }),
    ];
  },
});
