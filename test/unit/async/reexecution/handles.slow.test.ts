// Which calls on the objects that a live fake hands out are steps.
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';

/** Runs two tasks on one fake, and returns the verdict followed by the warnings. */
async function verdictOf<Fake extends object>(
  create: () => Fake,
  work: (db: Fake) => Promise<unknown>,
  isRight: (db: Fake, results: readonly unknown[]) => boolean = (_, results) =>
    results.every(Boolean),
): Promise<readonly string[]> {
  const task = ({ db }: { db: unknown }) => work(Object(db));
  const model = inEveryOrder({
    name: 'handles',
    world: () => ({ db: Object(create()) }),
    tasks: { ann: task, bob: task },
  });
  const properties = [
    atEnd('all is well', (state: unknown) => {
      const { db, ann, bob } = Object(state);
      return isRight(db, [ann.result, bob.result]);
    }),
  ];
  const result = await check(spec(model, { about: 'two tasks', properties }));
  return [
    result.verdict.toLowerCase(),
    ...warningsOf(result).map(({ code, subject }) => `${code}: ${subject}`),
  ];
}

interface Account {
  read(): Promise<number>;
  write(balance: number): Promise<void>;
}

class Delegate implements Account {
  readonly #account: Account;
  constructor(account: Account) {
    this.#account = account;
  }
  read() {
    return this.#account.read();
  }
  write(balance: number) {
    return this.#account.write(balance);
  }
}

function createBank() {
  const data = { balance: 0 };
  const account = {
    read: async () => data.balance,
    write: async (balance: number) => {
      data.balance = balance;
    },
    format: () => 'plain',
  };
  const handle = {
    account,
    accounts: [account],
    find: () => account,
    read: () => account.read(),
    commit: async () => {},
  };
  return {
    data,
    account,
    transaction: async <Result>(work: (tx: { account: typeof account }) => Promise<Result>) =>
      work({ account }),
    connect: async () => handle,
    begin: async () => ({ account }),
    owns: async ({ tx }: { tx: typeof handle }) =>
      tx.account === account && tx.accounts.length === 1,
    list: async () => [account],
    delegate: async () => new Delegate(account),
    freeze: async () => Object.freeze(new Delegate(account)),
    nest: async () => ({ client: new Delegate(account) }),
    using: async <Result>(work: (client: Delegate) => Promise<Result>) =>
      work(new Delegate(account)),
    incrementer: async () => async () => void data.balance++,
  };
}

type Bank = ReturnType<typeof createBank>;

const deposit = async (account: Account | undefined) => account?.write((await account.read()) + 1);
const warning = (subject: string) => ['holds', `task-bypasses-client: ${subject}`];
const untested = (subject: string) => ['untested', `task-bypasses-client: ${subject}`];
const notAsync = (path: string) => [
  'untested',
  `method-not-async: ${path}.read`,
  `method-not-async: ${path}.write`,
];

test.each<[string, (db: Bank) => Promise<unknown>, readonly string[]]>([
  [
    "a field of a callback's argument",
    (db) => db.transaction((tx) => deposit(tx.account)),
    ['violated'],
  ],
  ['a field of a handle', async (db) => deposit((await db.connect()).account), ['violated']],
  [
    'a field of another result',
    async (db) => deposit((await db.begin()).account),
    untested('db.begin()'),
  ],
  ['an item of an array', async (db) => deposit((await db.list())[0]), untested('db.list()')],
  [
    'an item of an array in a handle',
    async (db) => deposit((await db.connect()).accounts[0]),
    untested('db.connect().accounts'),
  ],
  [
    'the result of an ordinary method',
    async (db) => deposit((await db.connect()).find()),
    untested('db.connect().find()'),
  ],
  [
    'a promise from an ordinary method',
    async (db) => db.account.write((await (await db.connect()).read()) + 1),
    ['violated', 'method-not-async: db.connect().read'],
  ],
  [
    'a class that only delegates',
    async (db) => deposit(await db.delegate()),
    notAsync('db.delegate()'),
  ],
  ['a frozen object', async (db) => deposit(await db.freeze()), notAsync('db.freeze()')],
  [
    'such an object in a field',
    async (db) => deposit((await db.nest()).client),
    notAsync('db.nest().client'),
  ],
  [
    'such an object as an argument',
    (db) => db.using((client) => deposit(client)),
    notAsync('db.using()'),
  ],
  ['a function', async (db) => (await db.incrementer())(), untested('db.incrementer()')],
])('a lost update through %s', async (_, work, expected) => {
  expect(await verdictOf(createBank, work, ({ data }) => data.balance === 2)).toEqual(expected);
});

test('an ordinary method of a handle stays synchronous if the handle is a nested fake too', async () => {
  const work = async (db: Bank) => {
    await db.account.read();
    return db.transaction(async (tx) => tx.account.format() === 'plain');
  };
  expect(await verdictOf(createBank, work)).toEqual(['holds']);
});

test('a method that only makes another call of a fake hides no race', async () => {
  const work = async (db: Store) => {
    await db.push({ run: () => db.plan().then(Boolean) });
    return (await db.last())?.run();
  };
  expect(await verdictOf(createStore, work)).toEqual(['holds']);
});

test('a fake sees the real fields of a handle inside an argument', async () => {
  const work = async (db: Bank) => db.owns({ tx: await db.connect() });
  expect(await verdictOf(createBank, work)).toEqual(['holds']);
});

class Locks {
  holders = 0;
  async acquire() {
    return this.holders > 0 ? null : new Lease(this);
  }
  async acquireSync() {
    return this.holders > 0 ? null : new SyncLease(this);
  }
}
class SyncLease {
  readonly #locks: Locks;
  constructor(locks: Locks) {
    this.#locks = locks;
    locks.holders++;
  }
  async extend() {}
  [Symbol.dispose]() {
    this.#locks.holders--;
  }
}
class Lease extends SyncLease {
  async [Symbol.asyncDispose]() {
    this[Symbol.dispose]();
  }
}

test.each(['acquire', 'acquireSync'] as const)(
  'await using releases the real object from %s',
  async (method) => {
    async function work(locks: Locks) {
      await using lease = await locks[method]();
      await lease?.extend();
    }
    expect(
      await verdictOf(
        () => new Locks(),
        work,
        ({ holders }) => holders === 0,
      ),
    ).toEqual(['holds']);
  },
);

class Money {
  readonly #cents = 5;
  readonly format = () => `${this.#cents} cents`;
  covers(other: Money) {
    return this.#cents >= other.#cents;
  }
}
class User {
  readonly name = 'ann';
  password?: string = 'hush';
  async save() {}
}
const FREE = { name: 'free', price: () => 0 };

function createStore() {
  const jobs: { run: () => unknown }[] = [{ run: () => 'sent' }];
  const order = { lines: [new User()] };
  return {
    jobs,
    order,
    pending: async () => jobs,
    push: async (job: (typeof jobs)[number]) => jobs.push(job),
    last: async () => jobs.at(-1),
    load: async () => order,
    plan: async () => FREE,
    settings: async () => ({ limit: 1, format: String }),
    product: async () => ({ price: new Money() }),
    user: async () => new User(),
    users: async () => [new User()],
    connect: async () => ({ Money, send: async () => {} }),
  };
}

type Store = ReturnType<typeof createStore>;

test.each<[string, (db: Store) => Promise<unknown>]>([
  ['compared', async (db) => (await db.plan()) === FREE],
  ['frozen', async (db) => Object.freeze(await db.settings()).limit === 1],
  ['used with its private fields', async (db) => new Money().covers((await db.product()).price)],
  ['used to instantiate a class', async (db) => new (await db.connect()).Money() instanceof Money],
  ['stripped of a field', (db) => db.user().then((user) => delete user.password && !user.password)],
])('a result can be %s', async (_, work) => {
  expect(await verdictOf(createStore, work)).toEqual(['holds']);
});

test("a task changes the fake's own array", async () => {
  const work = async (db: Store) => (await db.pending()).shift()?.run();
  expect(await verdictOf(createStore, work, (_, [ann, bob]) => ann !== bob)).toEqual(['holds']);
});

test('a result that holds handles keeps its identity', async () => {
  const clone = async (db: Store) => structuredClone(await db.users())[0]?.name === 'ann';
  expect(await verdictOf(createStore, clone)).toEqual(warning('db.users()'));
  const push = async (db: Store) => (await db.load()).lines.push(new User());
  expect(await verdictOf(createStore, push, ({ order }) => order.lines.length === 3)).toEqual(
    warning('db.load()'),
  );
});
