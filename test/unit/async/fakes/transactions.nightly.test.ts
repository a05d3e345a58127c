import { expect, test } from 'vitest';
import { FakeTable, fakePrisma } from '../../../../checker/index.ts';
import {
  add,
  addOne,
  database,
  inTransaction,
  outcomes,
  type Prisma,
  type Work,
} from './accounts.ts';
import { outcomesOf, sleep, type Task } from './outcomes.ts';

test('a write waits for the lock on its row, also outside a transaction', async () => {
  const single: Task<Prisma> = ({ account }) => addOne(account);
  const tasks = [inTransaction(addOne), inTransaction(addOne), single];
  expect(await outcomes(tasks)).toEqual(['- - - [4,1]']);
});

test('after a wait, an update checks its rows again but does not see new ones', async () => {
  const replace = inTransaction(async (accounts) => {
    await accounts.updateMany({ where: { id: { not: 2 }, points: 1 }, data: { points: 0 } });
    await accounts.create({ data: { points: 1 } });
  });
  expect(await outcomes([replace, replace])).toEqual(['- - [0,1,0,1]', '- - [0,1,1,1]']);
});

test('a lock follows its row when an earlier row is deleted', async () => {
  const remove: Task<Prisma> = async ({ account }) =>
    void (await account.delete({ where: { id: 1 } }));
  const addToBob = inTransaction((accounts) => add(accounts, 2));
  expect(await outcomes([addToBob, addToBob, remove])).toEqual(['- - - [3]']);
});

test('either member of a deadlock can be its victim', async () => {
  const move = (from: number, to: number) =>
    inTransaction((accounts) => add(accounts, from, -1).then(() => add(accounts, to)));
  expect(await outcomes([move(1, 2), move(2, 1)])).toEqual([
    '- - [1,1]',
    '- P2034 [0,2]',
    'P2034 - [2,0]',
  ]);
});

test('overlapping serializable transactions may fail even on different rows, and a retry succeeds', async () => {
  const [ann, bob] = [1, 2].map((id) => inTransaction((all) => add(all, id), 'Serializable'));
  expect(await outcomes([ann!, bob!])).toEqual(['- - [2,2]', '- P2034 [2,1]', 'P2034 - [1,2]']);
  const twice =
    (task: Task<Prisma>): Task<Prisma> =>
    (prisma) =>
      Promise.resolve(task(prisma)).catch(() => task(prisma));
  expect(await outcomes([twice(ann!), twice(bob!)])).toEqual(['- - [2,2]']);
});

test('an error of the database aborts a transaction, but a missing row does not', async () => {
  const after = (failing: Work, next: Work) =>
    outcomes([
      inTransaction(async (accounts) => {
        await addOne(accounts);
        await failing(accounts).catch(() => {});
        return next(accounts);
      }),
    ]);
  const duplicate: Work = (accounts) => accounts.create({ data: { name: 'bob' } });
  expect(await after(duplicate, addOne)).toEqual(['P2039 [1,1]']);
  expect(await after(duplicate, async () => 'done')).toEqual(['done [1,1]']);
  expect(await after((accounts) => add(accounts, 9), addOne)).toEqual(['- [3,1]']);
});

test('a transaction is rolled back after its timeout', async () => {
  const slow =
    (timeout?: number): Task<Prisma> =>
    (prisma) =>
      prisma.$transaction(({ account }) => addOne(account).then(() => sleep(6000)), { timeout });
  expect(await outcomes([slow()])).toEqual(['P2028 [1,1]']);
  expect(await outcomes([slow(7000)])).toEqual(['- [2,1]']);
});

test('parallel statements of a transaction run in order', async () => {
  const work: Work = async (accounts) => {
    const updates = [5, 7].map((points) => accounts.update({ where: { id: 1 }, data: { points } }));
    await Promise.all(updates);
  };
  expect(await outcomes([inTransaction(work)])).toEqual(['- [7,1]']);
});

test('a crash rolls back the transaction and releases its locks', async () => {
  const task = inTransaction(addOne);
  expect(await outcomes([task, task], { crash: 1 })).toEqual([
    ...['- - [3,1]', '- down [2,1]', '- down [3,1]', 'down - [2,1]', 'down - [3,1]'],
  ]);
});

test('a lost request leaves no lock behind, and a lost commit may have taken effect', async () => {
  const single: Task<Prisma> = async ({ account }) =>
    void (await account.updateMany({ data: { points: { increment: 10 } } }));
  const both = inTransaction((accounts) => add(accounts, 2).then(() => add(accounts, 2)));
  expect(await outcomes([both, single], { loss: 1 })).toEqual([
    '- - [11,13]',
    '- ECONNRESET [1,3]',
    '- ECONNRESET [11,13]',
    'ECONNRESET - [11,11]',
    'ECONNRESET - [11,13]',
  ]);
});

test('methods of a subclass take locks, and are rolled back', async () => {
  const tasks = [inTransaction((all) => all.double(1)), inTransaction((all) => all.addToAll(2))];
  expect(await outcomes(tasks)).toEqual(['- - [4,3]', '- - [6,3]']);
  const failing = inTransaction((all) => all.double(1).then(() => add(all, 9)));
  expect(await outcomes([failing])).toEqual(['P2025 [1,1]']);
});

test('a method of a subclass can write another table in the same transaction', async () => {
  const { account } = database();
  class Orders extends FakeTable<{ id: number }> {
    accounts = account;
    async place() {
      await this.create({ data: {} });
      await addOne(this.accounts);
    }
  }
  const prisma = fakePrisma({ account, order: new Orders() });
  const place =
    (isCancelled: boolean): Task<typeof prisma> =>
    (client) =>
      client.$transaction(async ({ order }) => {
        await order.place();
        if (isCancelled) throw new Error('cancelled');
      });
  const describe = (data: typeof prisma) => [data.order.rows.length, data.account.rows[0]?.points];
  expect(await outcomesOf(prisma, [place(false), place(true)], { describe })).toEqual([
    '- cancelled [1,2]',
  ]);
});

test('an upsert is atomic only where Prisma makes it so', async () => {
  const upsert =
    (update: object): Task<Prisma> =>
    async ({ account }) =>
      void (await account.upsert({
        where: { name: 'cy' },
        create: { name: 'cy', points: 5 },
        update,
      }));
  const [atomic, split] = [upsert({ points: 6 }), upsert({})];
  expect(await outcomes([atomic, atomic])).toEqual(['- - [1,1,6]']);
  expect(await outcomes([split, split])).toEqual([
    '- - [1,1,5]',
    '- P2002 [1,1,5]',
    'P2002 - [1,1,5]',
  ]);
});

test('a client of a transaction cannot be used after it', async () => {
  const escaping: Task<Prisma> = async (prisma) =>
    addOne((await prisma.$transaction(async (tx) => [tx.account]))[0]!);
  expect(await outcomes([escaping])).toEqual(['P2028 [1,1]']);
});

test.each<[string, Task<Prisma>]>([
  ['$transaction([…])', (prisma) => prisma.$transaction([] as never)],
  ['the option retries', (prisma) => prisma.$transaction(async () => {}, { retries: 1 } as object)],
  [
    '$transaction in a transaction',
    (prisma) => prisma.$transaction((tx) => (tx as Prisma).$transaction(async () => {})),
  ],
])('%s is rejected by name', (name, task) =>
  expect(outcomes([task])).rejects.toThrow(`does not support ${name}`),
);
