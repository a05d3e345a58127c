import { expect, test } from 'vitest';
import '../../../../checker/commands/library/vitest.ts';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  FakeRedis,
  FakeTable,
  fakePrisma,
  inEveryOrder,
  invariant,
  reachable,
  spec,
} from '../../../../checker/index.ts';

interface Seat {
  readonly id: number;
  readonly by: string | null;
}
interface Ticket {
  readonly id: number;
  readonly seat: number;
  readonly by: string;
}

const database = (unique: readonly ('seat' | 'by')[] = []) =>
  fakePrisma({
    seat: new FakeTable<Seat>({ rows: [{ id: 1, by: null }] }),
    ticket: new FakeTable<Ticket>({ unique }),
  });
type Tables = Pick<ReturnType<typeof database>, 'seat' | 'ticket'>;

/** Two guests want the only seat. */
const seats = (
  take: (tx: Tables, by: string) => Promise<string>,
  { isolationLevel = 'ReadCommitted', unique = [] as readonly 'seat'[] } = {},
) => {
  const guest =
    (by: string) =>
    ({ prisma }: { prisma: Pick<ReturnType<typeof database>, '$transaction'> }) =>
      prisma.$transaction((tx) => take(tx, by), { isolationLevel });
  return spec(
    inEveryOrder({
      name: 'seats',
      world: { prisma: database(unique) },
      tasks: { ann: guest('ann'), bob: guest('bob') },
    }),
    {
      about: 'two guests who want the only seat',
      accept: {
        'task-throws: write conflict': 'the loser is refused',
        'task-throws: Unique constraint': 'the loser is refused',
      },
      properties: [
        invariant('one ticket', ({ prisma }) => prisma.ticket.rows.length < 2),
        invariant('a ticket has its seat', ({ prisma: { seat, ticket } }) =>
          ticket.rows.every(({ by }) => seat.rows[0]?.by === by),
        ),
        reachable('bob comes too late', ({ bob }) => bob.result === 'taken'),
      ],
    },
  );
};

const lookThenTake = async (tx: Tables, by: string) => {
  const seat = await tx.seat.findUnique({ where: { id: 1 } });
  if (seat?.by !== null) return 'taken';
  await tx.seat.update({ where: { id: 1 }, data: { by } });
  await tx.ticket.create({ data: { seat: 1, by } });
  return 'yours';
};

test('a transaction reads what others have committed, as databases do by default', async () => {
  const { counterexample } = await check(seats(lookThenTake));
  expect(counterexample?.text).toMatchInlineSnapshot(`
    "seats: 8 steps

       1  ann  tx.seat.findUnique({ where: { id: 1 } }) → { id: 1, by: null }
       2  ann  tx.seat.update({ where: { id: 1 }, data: { by: 'ann' } }) → { id: 1, by: 'ann' }
       3  ann  tx.ticket.create({ data: { seat: 1, by: 'ann' } }) → { id: 1, seat: 1, by: 'ann' }
               prisma.ticket.lastId 0 → 1
       4  bob  tx.seat.findUnique({ where: { id: 1 } }) → { id: 1, by: null }
       5  ann  tx.commit(), returns 'yours'
               prisma.seat.rows [{id 1, by none}] → [{id 1, by ann}], prisma.ticket.rows + {id 1, seat 1, by ann}
       6  bob  tx.seat.update({ where: { id: 1 }, data: { by: 'bob' } }) → { id: 1, by: 'bob' }
       7  bob  tx.ticket.create({ data: { seat: 1, by: 'bob' } }) → { id: 2, seat: 1, by: 'bob' }
               prisma.ticket.lastId 1 → 2
       8  bob  tx.commit(), returns 'yours'
               prisma.seat.rows [{id 1, by ann}] → [{id 1, by bob}], prisma.ticket.rows + {id 2, seat 1, by bob}

    Violated: one ticket
      the condition is false with prisma {ticket {rows [{id 1, seat 1, by ann}, {id 2, seat 1, by bob}], lastId 2, unique []}}
    "
  `);
  await expect(seats(lookThenTake, { isolationLevel: 'Serializable' })).toHold();
  await expect(seats(lookThenTake, { unique: ['seat'] })).toHold();
});

type Redis = Pick<FakeRedis, 'set' | 'get' | 'del' | 'eval' | 'multi'>;

/** Ann has a lock that expires; then bob takes it. */
const locked = (release: (redis: Redis) => Promise<unknown>) =>
  spec(
    inEveryOrder({
      name: 'locked',
      world: { redis: new FakeRedis() },
      tasks: {
        async ann({ redis }) {
          if (await redis.set('lock', 'ann', 'PX', 10_000, 'NX')) await release(redis);
        },
        async bob({ redis }) {
          return (await redis.set('lock', 'bob', { NX: true })) && redis.get('lock');
        },
      },
    }),
    {
      about: 'a lock that expires',
      properties: [
        invariant('bob keeps his lock', ({ redis, bob }) =>
          bob.result === 'bob' ? redis.texts['lock'] === 'bob' : true,
        ),
        reachable('bob has it', ({ bob }) => bob.result === 'bob'),
      ],
    },
  );

/** As the manual of Redis has it. */
const RELEASE = `
  if redis.call("get",KEYS[1]) == ARGV[1] then
    return redis.call("del",KEYS[1])
  else
    return 0
  end`;

test("deleting an expired lock releases the next owner's lock", async () => {
  const deleting = locked((redis) => redis.del('lock'));
  await expect(deleting).toHold({ set: { slowCall: 0 } });
  await expect(deleting).toBeViolated();
  const comparing = locked((redis) => redis.eval(RELEASE, 1, 'lock', 'ann'));
  await expect(comparing).toHold({ set: { pause: 1 } });
});

test('commands of a multi take effect together', async () => {
  const visit = async ({ redis }: { redis: Redis }) => {
    const [count] = await redis.multi().incr('visits').expire('visits', 60).exec();
    return count?.[1];
  };
  const model = inEveryOrder({
    name: 'visits',
    world: { redis: new FakeRedis() },
    tasks: { ann: visit, bob: visit },
  });
  await expect(
    spec(model, {
      about: 'a limit of visits',
      // The counter expires by design.
      faults: { lateStart: 0, longestCall: 59_000 },
      properties: [
        invariant(
          'each visit counts',
          ({ ann, bob }) => ann.result === undefined || ann.result !== bob.result,
        ),
        invariant('the count expires', ({ redis: { texts, expiries } }) =>
          Object.keys(texts).every((key) => key in expiries),
        ),
        reachable('two visits', ({ redis }) => redis.texts['visits'] === '2'),
      ],
    }),
  ).toHold();
});

test('a table with an unknown field is rejected', () => {
  expect(() => new FakeTable({ uniqe: ['email'] } as object)).toThrow(/did you mean unique/i);
  expect(() => fakePrisma({ user: [] })).toThrow(/user is .* must be created with new FakeTable/);
});

test('whatever a fake lacks is rejected by name', async () => {
  const redis = new FakeRedis();
  const prisma = database();
  const refusalOf = (run: (world: { redis: FakeRedis; prisma: typeof prisma }) => unknown) =>
    check(
      spec(
        inEveryOrder({
          name: 'refused',
          world: { redis, prisma },
          // A client has no fields, for which this test asks.
          tasks: { run: (world) => run(world as never) },
        }),
        { about: 'a run', properties: [invariant('x', () => true)] },
      ),
    ).then(() => 'nothing', String);
  const scan = ({ redis }: { redis: object }) => Reflect.get(redis, 'scan');
  const messages = [
    await refusalOf(scan),
    await refusalOf(({ redis }) => redis.set('x', 1, 'GET')),
    await refusalOf(({ redis }) => redis.eval('return 1', 0, '', '')),
    await refusalOf(({ redis }) => redis.texts),
    await refusalOf(({ prisma }) => prisma.seat.findMany({ take: 1 } as object)),
    await refusalOf(({ prisma }) => prisma.seat.findMany({ where: { OR: [] } as object })),
    await refusalOf(({ prisma }) => prisma.$transaction([] as never)),
    await refusalOf(({ prisma }) =>
      prisma.$transaction(async (tx) => Reflect.get(tx.seat, 'upsert')),
    ),
  ];
  expect(messages.join('\n')).toMatchInlineSnapshot(`
    "ModelError: refused: task "run": redis.scan is not implemented by the fake. Add a method scan to its class, or to a subclass. If the code only reads it, add a getter: get scan() { return undefined; }
    ModelError: refused: task "run": FakeRedis.set supports NX, XX, EX and PX, but not GET. Override set in a subclass.
    ModelError: refused: task "run": FakeRedis supports only the standard script that releases a lock. Implement your script in TypeScript: class Redis extends FakeRedis { async eval(script: string, …) { … } }.
    ModelError: refused: task "run": redis.texts is a field of the fake, so only the fake's ordinary methods can access it. A getter, or a method that takes a callback, runs as part of the calling task and must call another method instead. If the field is a constant, make it a getter. A fake cannot store a listener, so for a subscription let the task loop over a blocking method.
    ModelError: refused: task "run": FakeTable does not support take. Implement it in a subclass: class Users extends FakeTable<User> { async findFirst(…) { … } }.
    ModelError: refused: task "run": FakeTable does not support OR. Implement it in a subclass: class Users extends FakeTable<User> { async findFirst(…) { … } }.
    ModelError: refused: task "run": fakePrisma does not support $transaction([…]). Use $transaction(async (tx) => { … }).
    ModelError: refused: task "run": prisma.seat.upsert is not implemented by the fake. Add a method upsert to its class, or to a subclass. If the code only reads it, add a getter: get upsert() { return undefined; }"
  `);
});
