import { expect, test } from 'vitest';
import { explore } from './outcomes.ts';

class Accounts {
  account = { balance: 100 };

  async find() {
    return this.account;
  }
  async findCopy() {
    return { ...this.account };
  }
  async save(account: { balance: number }) {
    this.account = account;
  }
}

async function warningsOf(task: (db: Accounts) => Promise<unknown>) {
  const { diagnostics } = await explore(new Accounts(), task);
  return diagnostics.flatMap(({ code, subject }) =>
    code === 'result-changed-in-place' ? subject : [],
  );
}

test("a change to the fake's own object that is never saved is warned of", async () => {
  const withdraw = async (db: Accounts) => {
    const account = await db.find();
    await db.findCopy();
    account.balance -= 70;
  };
  expect(await warningsOf(withdraw)).toEqual(['db.find']);
});

test('a change that is saved, or is made to a copy, is not', async () => {
  const withdraw = async (db: Accounts) => {
    const account = await db.find();
    account.balance -= 70;
    await db.save(account);
    (await db.findCopy()).balance = 0;
  };
  expect(await warningsOf(withdraw)).toEqual([]);
});
