import { expect, test } from 'vitest';
import '../../../../checker/commands/library/vitest.ts';
import type { Operation } from '../../../../checker/systems/transactions/transaction.ts';
import { transactions } from '../../../../checker/systems/transactions/transactions.ts';

type Lists = ReadonlyMap<string, readonly number[]>;

/** A store in memory. Its transactions read a snapshot; with `isSerial` none runs at the same time as another one. */
function store(isSerial: boolean, onConflict: 'retry' | 'throw' = 'retry') {
  let lists: Lists = new Map();
  return async (operations: readonly Operation[]): Promise<readonly unknown[]> => {
    for (;;) {
      const snapshot = lists;
      const own = new Map(snapshot);
      const answers = operations.map(({ key, value }) => {
        if (value === undefined) return own.get(key);
        own.set(key, [...(own.get(key) ?? []), value]);
        return 'ok';
      });
      if (!isSerial) await new Promise(setImmediate);
      const changed = operations.filter(({ kind }) => kind === 'append').map(({ key }) => key);
      if (changed.some((key) => lists.get(key) !== snapshot.get(key))) {
        if (onConflict === 'retry') continue;
        throw new Error('conflict');
      }
      lists = new Map([...lists, ...changed.map((key) => [key, own.get(key) ?? []] as const)]);
      return answers;
    }
  };
}

test('a serial store is serializable, and one with snapshots has write skew', async () => {
  const serial = await transactions(store(true));
  expect(serial).toBeSerializable();
  expect(serial).toBeIsolated('strictly serializable');
  const snapshots = await transactions(store(false));
  expect(snapshots).toBeIsolated('snapshot isolation');
  expect(snapshots).not.toBeSerializable();
  expect(() => expect(snapshots).toBeSerializable()).toThrow('Write skew (G2-item)');
});

test('clients stay concurrent if a store throws on conflicts', async () => {
  const options = { transactions: 300, clients: 4, isRefusal: () => true };
  const history = await transactions(store(false, 'throw'), options);
  const overlapping = history.filter(({ from, to = from }) => to > from + 1);
  expect(overlapping).toHaveLength(300);
  expect(() => expect(history).toBeSerializable()).toThrow('Write skew (G2-item)');
});

test('runs the same transactions for the same seed, in lists of their own', async () => {
  const kinds = async (seed: number) => {
    const history = await transactions(store(true), { transactions: 20, clients: 2, seed });
    return history.map(({ operations }) => operations.map(({ kind }) => kind).join());
  };
  expect(await kinds(1)).toEqual(await kinds(1));
  expect(await kinds(1)).not.toEqual(await kinds(2));
  const run = store(true);
  await transactions(run, { transactions: 20 });
  expect(await transactions(run, { transactions: 20 })).toBeSerializable();
});

test('after an error a transaction may have taken effect, unless isRefusal recognizes the error', async () => {
  let calls = 0;
  const run = store(true);
  const failing = async (operations: readonly Operation[]) => {
    const answers = await run(operations);
    calls++;
    if (calls < 200 && calls % 5 === 0) throw new Error('no connection');
    return answers;
  };
  expect(await transactions(failing, { transactions: 200 })).toBeSerializable();
  calls = 0;
  const refused = await transactions(failing, { transactions: 200, isRefusal: () => true });
  expect(() => expect(refused).toBeSerializable()).toThrow('Dirty read (G1a)');
});

test('a faulty run function is reported as such, and not as an anomaly', async () => {
  await expect(transactions(async () => [])).rejects.toThrow(
    'transactions: run returned 0 results; it must return an array with one result for each of',
  );
  await expect(transactions(async (operations) => operations.map(() => '{1,2}'))).rejects.toThrow(
    'run returned "{1,2}" for a read; it must return a list of numbers',
  );
  // Only the transactions that append fail: the table cannot be written.
  const readOnly = async (operations: readonly Operation[]) => {
    if (operations.some(({ kind }) => kind === 'append')) throw new Error('permission denied');
    return operations.map(() => undefined);
  };
  await expect(transactions(readOnly)).rejects.toThrow('permission denied');
  await expect(transactions(store(true), { clients: 0 })).rejects.toThrow('options.clients is 0');
});

test('some transactions remain for a server that restarts', async () => {
  const run = store(true);
  let [calls, back] = [0, 0];
  const crashing = async (operations: readonly Operation[]) => {
    calls++;
    if (calls === 50) back = Date.now() + 500;
    if (Date.now() < back) throw new Error('no connection');
    return run(operations);
  };
  const history = await transactions(crashing, { transactions: 300 });
  expect(history).toBeSerializable();
  const isUnanswered = ({ to }: { readonly to?: number }) => to === undefined;
  expect(history.some(isUnanswered)).toBe(true);
  // Each of ten clients has tried after 100, 200 and 400 ms.
  expect(history.filter(isUnanswered).length).toBeLessThan(60);
});

test('the final reads are retried', async () => {
  const run = store(true);
  let failures = 0;
  const failing = async (operations: readonly Operation[], client: string) => {
    if (client === 'at the end' && failures < 2) {
      failures++;
      throw new Error('no connection');
    }
    return run(operations);
  };
  expect(await transactions(failing, { transactions: 50 })).toBeSerializable();
  expect(failures).toBe(2);
});
