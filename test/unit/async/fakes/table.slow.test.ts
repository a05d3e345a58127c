import { expect, test } from 'vitest';
import { FakeTable } from '../../../../checker/index.ts';
import { outcomesOf, sleep } from './outcomes.ts';

interface Job {
  id: number;
  status: string | null;
  tries: number | null;
  chat?: bigint;
  meta?: object;
}

const jobs = () =>
  new FakeTable<Job>({
    rows: [
      { id: 1, status: 'new', tries: 0 },
      { id: 2, status: null, tries: null },
    ],
    unique: ['chat'],
  });

const idsOf = (rows: readonly Job[]) => rows.map(({ id }) => id);

test.each([
  [{ status: { not: 'done' } }, [1]],
  [{ status: { not: { in: ['done'] } } }, [1]],
  [{ status: null }, [2]],
  [{ tries: { lt: 1 } }, [1]],
  [{ tries: { lt: undefined } }, [1, 2]],
  [{ status: undefined }, [1, 2]],
])('the filter %j treats NULL as SQL does, and ignores undefined', async (where, ids) => {
  expect(idsOf(await jobs().findMany({ where }))).toEqual(ids);
});

test.each([{ id: undefined }, { id: null }, { id: '1' }, {}])(
  'findUnique fails for the filter %j',
  (where) =>
    expect(jobs().findUnique({ where } as never)).rejects.toMatchObject({
      name: 'PrismaClientValidationError',
    }),
);

test('an updated row comes last in results, but keeps its position in rows', async () => {
  const table = jobs();
  await table.update({ where: { id: 1 }, data: { tries: { increment: 1 } } });
  expect([idsOf(await table.findMany()), idsOf(table.rows)]).toEqual([
    [2, 1],
    [1, 2],
  ]);
});

test('rows hold BigInt and Json values, and select picks columns', async () => {
  const table = jobs();
  const data = { chat: 2n ** 60n, meta: { createdBy: 'ann' } };
  expect(await table.create({ data })).toEqual({ id: 3, status: null, tries: null, ...data });
  await expect(table.create({ data })).rejects.toMatchObject({ code: 'P2002' });
  const next = { where: { id: 3 }, data: { chat: { increment: 1 } }, select: { chat: true } };
  expect(await table.update(next)).toEqual({ chat: 2n ** 60n + 1n });
});

test('a compound unique key finds its row', async () => {
  const likes = new FakeTable({ rows: [{ user: 1, post: 2 }], unique: [['user', 'post']] });
  const where = { user_post: { post: 2, user: 1 } };
  expect(await likes.delete({ where } as never)).toEqual({ user: 1, post: 2 });
});

test("errors are instances of Prisma's classes, and of no others", async () => {
  const prismaClass = (tag: string) =>
    class extends Error {
      get [Symbol.toStringTag]() {
        return tag;
      }
    };
  const classes = [
    prismaClass('PrismaClientKnownRequestError'),
    prismaClass('PrismaClientValidationError'),
    TypeError,
  ];
  const task = (table: FakeTable<Job>) =>
    table.delete({ where: { id: 9 } }).catch((error) => classes.map((one) => error instanceof one));
  expect(await outcomesOf(jobs(), [task])).toEqual(['[true,false,false]']);
  const other = Object.assign(new Error(), { name: 'PrismaClientKnownRequestError' });
  expect(other instanceof classes[0]!).toBe(false);
});

test('a query is sent only when something waits for it, and only once', async () => {
  const task = async (table: FakeTable<Job>) => {
    void table.deleteMany();
    const query = table.create({ data: {} });
    await Promise.all([query, query, sleep(10)]);
    return table.count();
  };
  expect(await outcomesOf(jobs(), [task])).toEqual(['3']);
});

test('a column that no row has ever had is null, unless it was not selected', async () => {
  const task = async (table: FakeTable<Job>) => {
    const row = await table.create({ data: { tries: 0 } });
    const selected = await table.findFirst({ select: { id: true } });
    return [row.status === null, selected?.status === undefined, structuredClone([row])[0]?.tries];
  };
  expect(await outcomesOf(new FakeTable<Job>(), [task])).toEqual(['[true,true,0]']);
});

test('every statement uses the filters that a subclass adds to findMany', async () => {
  class Jobs extends FakeTable<Job> {
    override async findMany({ where }: { where?: object } = {}) {
      const alternatives: readonly object[] = Object(where).OR ?? [where];
      const found = await Promise.all(alternatives.map((one) => super.findMany({ where: one })));
      return [...new Set(found.flat())];
    }
  }
  const where = { OR: [{ id: 1 }, { status: null }] };
  expect(await new Jobs({ rows: jobs().rows }).deleteMany({ where } as never)).toEqual({
    count: 2,
  });
});

class DbNull {}

test.each([
  ['findMany', { orderBy: { id: 'asc' } }, 'orderBy'],
  ['findMany', { where: { NOT: { id: 1 } } }, 'NOT'],
  ['findMany', { where: { status: { contains: 'a' } } }, 'status: { contains: … }'],
  ['findMany', { select: { user: { select: { id: true } } } }, 'select: { user: … }'],
  ['count', { select: { _all: true } }, 'select in count'],
  ['create', { data: { user: { connect: { id: 1 } } } }, 'user: { connect: … }'],
  ['create', { data: { meta: new DbNull() } }, 'meta: DbNull'],
  ['updateMany', { data: { tokens: { deleteMany: {} } } }, 'tokens: { deleteMany: … }'],
  ['updateMany', { data: { tries: { multiply: 2 } } }, 'tries: { multiply: … }'],
])('%s(%j) is rejected by name, even for an empty table', (method, args, name) => {
  const table = new FakeTable();
  return expect(Reflect.get(table, method).call(table, args)).rejects.toThrow(
    `FakeTable does not support ${name}.`,
  );
});

type Lease = { id: number; end: Date | string | null };

const ISO = new Date(1000).toISOString();

test('an ISO date is rejected if nothing shows the type of its column', async () => {
  const leases = new FakeTable<Lease>({ rows: [{ id: 1, end: null }], defaults: { end: null } });
  const message = 'whether the column end is a DateTime or a String';
  await expect(leases.create({ data: { end: ISO } })).rejects.toThrow(message);
  await expect(leases.updateMany({ data: { end: ISO } })).rejects.toThrow(message);
  expect(leases.rows).toEqual([{ id: 1, end: null }]);
});

test.each([
  [new Date(0), 'object'],
  ['', 'string'],
])('%j in the defaults, or in a row that is gone, shows the type', async (end, type) => {
  const renew = async (leases: FakeTable<Lease>) => {
    await leases.deleteMany();
    return typeof (await leases.create({ data: { end: ISO } })).end;
  };
  for (const options of [{ defaults: { end } }, { rows: [{ id: 1, end }] }])
    expect(await outcomesOf(new FakeTable<Lease>(options), [renew])).toEqual([type]);
});

test('a lease whose end was written as ISO text expires, and collides with the same Date', async () => {
  const leases = new FakeTable<Lease>({ unique: ['end'], defaults: { end: new Date(0) } });
  await leases.create({ data: { end: ISO } });
  await expect(leases.create({ data: { end: new Date(1000) } })).rejects.toThrow('Unique');
  expect(await leases.deleteMany({ where: { end: { lt: new Date(1000) } } })).toEqual({ count: 0 });
  expect(await leases.deleteMany({ where: { end: { lt: new Date(1001) } } })).toEqual({ count: 1 });
});

test('a decimal that was written as text is compared and added as a number', async () => {
  const accounts = new FakeTable<{ id: number; balance: string | number }>();
  await accounts.create({ data: { balance: '100' } });
  await accounts.create({ data: { balance: '0.10' } });
  expect(await accounts.count({ where: { balance: { gte: 30 } } })).toBe(1);
  await accounts.update({ where: { id: 2 }, data: { balance: { increment: 0.2 } } });
  expect(await accounts.count({ where: { balance: 0.3 } })).toBe(1);
});

test('two texts are rejected if their order depends on the type of the column', async () => {
  const table = new FakeTable({ rows: [{ id: 1, cost: '9.00', code: '9', version: '1.10' }] });
  await expect(table.count({ where: { cost: { gte: '10.00' } } })).rejects.toThrow(
    "cannot compare '9.00' with '10.00'",
  );
  expect(await table.count({ where: { cost: { gte: '8.00' }, code: { gt: '10' } } })).toBe(1);
  expect(await table.count({ where: { version: '1.1' } })).toBe(0);
});
