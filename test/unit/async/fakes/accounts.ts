/** A table of accounts, and the tasks that the tests of transactions run on it. */

import { FakeTable, fakePrisma } from '../../../../checker/index.ts';
import { outcomesOf, type Task } from './outcomes.ts';

export interface Account {
  id: number;
  name: string;
  points: number;
}

/** Its methods use `rows` directly, or several built-in statements. */
export class Accounts extends FakeTable<Account> {
  async double(id: number) {
    for (const row of this.rows) if (row.id === id) row.points *= 2;
  }
  async addToAll(points: number) {
    this.rows = this.rows.map((row) => ({ ...row, points: row.points + points }));
  }
  async upsert(args: { where: { name: string }; create: Partial<Account>; update: object }) {
    const { where, create, update } = args;
    const row = await this.findUnique({ where });
    return row ? this.update({ where, data: update }) : this.create({ data: create });
  }
}

export const database = () =>
  fakePrisma({
    account: new Accounts({
      rows: [
        { id: 1, name: 'ann', points: 1 },
        { id: 2, name: 'bob', points: 1 },
      ],
      unique: ['name'],
    }),
  });

export type Prisma = ReturnType<typeof database>;
export type Work = (accounts: Accounts) => Promise<unknown>;

export const outcomes = (tasks: readonly Task<Prisma>[], set = {}) =>
  outcomesOf(database(), tasks, {
    set,
    describe: ({ account }) => account.rows.map(({ points }) => points),
  });

export const inTransaction =
  (work: Work, isolationLevel?: string): Task<Prisma> =>
  (prisma) =>
    prisma.$transaction(({ account }) => work(account), { isolationLevel });

export const add = async (accounts: Accounts, id: number, increment = 1) =>
  void (await accounts.update({ where: { id }, data: { points: { increment } } }));

export const addOne: Work = (accounts) => add(accounts, 1);

export const readThenWrite: Work = async (accounts) => {
  const { points } = (await accounts.findUnique({ where: { id: 1 } }))!;
  await accounts.update({ where: { id: 1 }, data: { points: points + 1 } });
};
