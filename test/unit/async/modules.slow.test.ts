import { expect, test } from 'vitest';
import '../../../checker/commands/library/vitest.ts';
import { check } from '../../../checker/commands/library/check.ts';
import { freshModules, inEveryOrder, invariant, spec } from '../../../checker/index.ts';
import { book } from './examples/src/booking.ts';
import { db } from './examples/src/database.ts';

class FakeStore {
  rows: string[] = [];

  async bookingsOf(slot: string) {
    return this.rows.filter((row) => row === slot).length;
  }
  async insert(slot: string) {
    this.rows.push(slot);
  }
}

type World = { db: Pick<FakeStore, 'bookingsOf' | 'insert'> };

type Runs = Readonly<Record<string, (world: World) => unknown>>;

const outcomeOf = async (tasks: Runs, replaces = {}) => {
  const world = { db: new FakeStore() };
  const model = inEveryOrder({ name: 'modules', world, tasks, replaces });
  const checked = await check(
    spec(model, {
      about: 'a slot',
      properties: [invariant('one booking', ({ db }) => db.rows.length < 2)],
    }),
  );
  return checked.outcome;
};

const url = new URL('./examples/src/guarded-booking.ts', import.meta.url);

/** A server whose modules import the database, and have a mutex. */
const server = ({ db }: World) => {
  const { bookGuarded } = freshModules<typeof import('./examples/src/guarded-booking.ts')>(url, {
    './database.ts': { db },
  });
  return { ann: () => bookGuarded('10:00', 'ann'), bob: () => bookGuarded('10:00', 'bob') };
};

test('each process has modules of its own', async () => {
  expect(await outcomeOf({ server })).toBe('holds');
  expect(await outcomeOf({ a: server, b: server })).toBe('violated');
});

test('a stand-in takes the place of an object that modules import', async () => {
  const tasks = { ann: () => book(db, '10:00', 'ann'), bob: () => book(db, '10:00', 'bob') };
  expect(await outcomeOf(tasks, { db })).toBe('violated');
  expect(await outcomeOf({ ann: tasks.ann }, { db })).toBe('holds');
  await expect(db.bookingsOf('10:00')).rejects.toThrow('There is no database here');
});

test('modules that nothing imports, and files that do not exist, are rejected', async () => {
  const load = (path: string, instead = {}) =>
    outcomeOf({ ann: async () => freshModules(new URL(path, url), instead) });
  await expect(load('./booking.ts', { './database.ts': {} })).rejects.toThrow(
    /'.\/database.ts' is not imported by/,
  );
  await expect(load('./bookings.ts')).rejects.toThrow(/freshModules: .*bookings.ts/s);
});

/** A client as of a real database: each call of it is noted. */
const calls: string[] = [];
class Client {
  readonly #calls = calls;
  readonly pool = { query: async () => this.#calls.push('pool.query') };
  async give(goods: string) {
    this.#calls.push(`give ${goods}`);
  }
  async audit() {
    this.#calls.push('audit');
  }
  get open() {
    return this.#calls.push('open');
  }
}
class FakeClient {
  given: string[] = [];

  async give(goods: string) {
    this.given.push(goods);
  }
}

const giving = (client: object, run: () => Promise<unknown>, standIn = FakeClient) =>
  spec(
    inEveryOrder({
      name: 'giving',
      world: { client: new standIn() },
      replaces: { client },
      tasks: { run },
    }),
    {
      about: 'goods',
      properties: [invariant('given once', ({ client }) => client.given.length < 2)],
    },
  );

test('a member of a replaced object that its fake lacks is rejected by name, and never runs', async () => {
  const client = new Client();
  const refused = (run: () => Promise<unknown>) =>
    expect(check(giving(client, () => run().catch(() => 'caught')))).rejects;
  await refused(() => client.audit()).toThrow(/client.audit is not implemented by the fake. Add a/);
  await refused(() => client.pool.query()).toThrow(/client.pool is not implemented by the fake/);
  await refused(async () => client.open).toThrow(/client.open is not implemented by the fake/);
  expect(calls).toEqual([]);

  class Whole extends FakeClient {
    async audit() {}
  }
  const run = async () => [await client.give('tea'), await client.audit()];
  expect((await check(giving(client, run, Whole))).outcome).toBe('holds');
  expect(calls).toEqual([]);
  await client.audit();
  await client.pool.query();
  expect([client.open, ...calls]).toEqual([3, 'audit', 'pool.query', 'open']);
});

test('a client with parts has a stand-in for each', async () => {
  const lost = async (_goods: string): Promise<void> => {
    throw new Error('the real database');
  };
  const prisma = { order: { give: lost }, user: { give: lost } };
  const checked = (run: () => Promise<void>) =>
    check(
      spec(
        inEveryOrder({
          name: 'parts',
          world: { prisma: { order: new FakeClient() } },
          replaces: { prisma },
          tasks: { run, other: ({ prisma }) => prisma.order.give('tea') },
        }),
        {
          about: 'orders',
          properties: [invariant('one', ({ prisma }) => prisma.order.given.length < 2)],
        },
      ),
    );
  expect((await checked(() => prisma.order.give('tea'))).outcome).toBe('violated');
  await expect(checked(() => prisma.user.give('tea'))).rejects.toThrow(
    /prisma.user is not implemented/,
  );
});

test('an object that cannot be replaced is rejected', () => {
  const run = async () => {};
  const frozen = Object.freeze({ give: run });
  const proxy = new Proxy({}, { get: () => run });
  for (const client of [frozen, proxy])
    expect(() => giving(client, run)).toThrow(/client.give cannot be replaced.*freshMod/);
});
