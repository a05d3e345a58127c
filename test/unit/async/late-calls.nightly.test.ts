// What crashes and lost connections do to calls in flight: they take effect late, fail with a code, or are repeated.
import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  eventually,
  FakeRedis,
  FakeTable,
  fakePrisma,
  inEveryOrder,
  invariant,
  spec,
  weak,
} from '../../../checker/index.ts';
import {
  appendIfEmpty,
  type Calls,
  type Code,
  Log,
  RESTART,
  resultWith,
} from './calls-in-flight.ts';
import { outcomesOf, sleep, type Task } from './fakes/outcomes.ts';

describe.each(['snapshotted', 'live'])('%s fakes', (form) => {
  const resultOf = resultWith(form);

  test('a nested fake observes crashes, and ends only its own session', async () => {
    const locked = (store: 'log' | 'session') => {
      const code: Code = async ({ db }) => (await db.session.tryLock()) && appendIfEmpty(db[store]);
      return resultOf({ a: code, b: code }, { crash: 1 });
    };
    expect(await locked('session')).toBe('holds');
    expect(await locked('log')).toContain('sent before the crash');
  });

  describe.each<readonly [string, (log: Calls<Log>) => unknown]>([
    ['nothing', () => {}],
    ['a call', (log) => log.count()],
    ['a timer', () => sleep(5)],
  ])('a transaction whose callback waits for %s', (_, wait) => {
    const insert = async (log: Calls<Log>) =>
      (await log.count()) === 0 &&
      log.transaction(async (writes) => {
        await wait(log);
        writes.push('x');
      });

    test('can commit after the restart, unless its session has ended', async () => {
      expect(await resultOf({ a: ({ log }) => insert(log) }, RESTART)).toMatch(
        /restarts.*takes effect/,
      );
      expect(await resultOf({ a: ({ session }) => insert(session) }, RESTART)).toBe('holds');
    });

    test('can commit after its error, but only once', async () => {
      const a: Code = ({ log }) => insert(log).catch(() => insert(log));
      expect(await resultOf({ a }, { loss: 1 })).toContain('Violated: once');
      expect(await resultOf({ a: ({ log }) => insert(log) }, { loss: 1, crash: 1 })).toBe('holds');
    });
  });
});

test('a synchronous call is never late', async () => {
  class Logger {
    lines: string[] = [];
    write(line: string) {
      this.lines.push(line);
    }
    async size() {
      return this.lines.length;
    }
  }
  const { outcome } = await check(
    spec(
      inEveryOrder({
        name: 'logger',
        world: { logger: new Logger() },
        tasks: {
          a: async ({ logger }) => {
            if ((await logger.size()) === 0) void logger.write('x');
          },
        },
      }),
      {
        about: 'a logger',
        properties: [invariant('once', ({ logger }) => logger.lines.length <= 1)],
      },
    ),
    { set: RESTART },
  );
  expect(outcome).toBe('holds');
});

describe('FakeRedis', () => {
  const describe = ({ texts }: FakeRedis) => Object.values(texts).sort().join('');

  test("a dead holder's write arrives after its lease has expired", async () => {
    const withLease =
      (name: string, wait: number): Task<FakeRedis> =>
      async (redis) => {
        await sleep(wait);
        if (await redis.set('lease', '', 'PX', 1000, 'NX')) await redis.set('value', name);
      };
    const tasks = [withLease('old', 1), withLease('new', 2000)];
    const outcomes = await outcomesOf(new FakeRedis(), tasks, { set: { crash: 1 }, describe });
    expect(outcomes).toContain('down - old');
  });

  test('a repeated SET NX finds its own key, so a message is acknowledged but not handled', async () => {
    const model = inEveryOrder({
      name: 'resend',
      world: { redis: new FakeRedis(), log: new Log() },
      tasks: {
        a: async ({ redis, log }) => (await redis.set('mail', '1', 'NX')) && log.append('x'),
      },
    });
    const { counterexample } = await check(
      spec(model, {
        about: 'a consumer claims a message',
        faults: { loss: 1 },
        properties: [
          invariant('handled', ({ a, log }) => a.at !== 'done' || log.records.length === 1),
        ],
      }),
    );
    expect(counterexample?.text.replaceAll(/\s+/g, ' ')).toMatch(
      /→ 'OK', but the connection breaks and the client resends it.*→ null/,
    );
  });
});

describe('fakePrisma', () => {
  type Row = { id: number; key: string };
  const create = (unique: readonly 'key'[] = []) =>
    fakePrisma({
      order: new FakeTable<Row>({ unique }),
      mutex: new FakeTable<Row>({ rows: [{ id: 1, key: '' }] }),
    });
  type Prisma = ReturnType<typeof create>;
  type Tables = Pick<Prisma, 'order' | 'mutex'>;

  const order = async ({ order }: Tables) => {
    if ((await order.count()) === 0) await order.create({ data: { key: 'x' } });
  };
  const lock = ({ mutex }: Tables) => mutex.update({ where: { id: 1 }, data: { key: 'held' } });
  const lockAndOrder: Task<Prisma> = (prisma) =>
    prisma.$transaction((tx) => lock(tx).then(() => order(tx)));
  const outcomes = (tasks: readonly Task<Prisma>[], set = RESTART, fake = create()) =>
    outcomesOf(fake, tasks, { set, describe: ({ order }) => order.rows.length });

  test.each<readonly [string, Task<Prisma>]>([
    ['statement', order],
    ['commit', (prisma) => prisma.$transaction(order)],
  ])('a late %s inserts a second row, unless the key is unique', async (_, task) => {
    expect(await outcomes([task])).toEqual(['- 1', '- 2', 'down 0', 'down 1']);
    expect(await outcomes([task], RESTART, create(['key']))).toEqual([
      ...['- 1', 'P2002 1', 'down 0', 'down 1'],
    ]);
  });

  test('a late commit keeps its locks, and nobody times out waiting for them', async () => {
    const twice = { crash: 2, restart: 2 };
    expect(await outcomes([lockAndOrder], twice)).toEqual(['- 1', 'down 0', 'down 1']);
    expect(await outcomes([lockAndOrder, lockAndOrder])).toEqual(['- - 1', '- down 1', 'down - 1']);
  });

  test('a late commit is still checked for serializability', async () => {
    const task: Task<Prisma> = (prisma) =>
      prisma.$transaction(order, { isolationLevel: 'Serializable' });
    expect(await outcomes([task])).not.toContain('- 2');
  });

  test('a late statement waits for a lock', async () => {
    const rename: Task<Prisma> = async (prisma) => void (await lock(prisma));
    expect(await outcomes([rename, lockAndOrder], { crash: 1, restart: 0 })).toEqual([
      ...['- - 1', '- down 0', '- down 1', 'down - 1'],
    ]);
  });

  test('fairness to the tasks lets a late commit arrive', async () => {
    const update = { where: { id: 1 }, data: { key: 'held' } };
    const model = inEveryOrder({
      name: 'late-commit',
      world: { prisma: create() },
      tasks: {
        a: ({ prisma }) => prisma.$transaction((tx) => tx.mutex.update(update)),
        b: ({ prisma }) => prisma.mutex.update(update),
      },
    });
    const { outcome } = await check(
      spec(model, {
        about: 'two updates of one row',
        faults: { crash: 1 },
        properties: [
          eventually('b ends', ({ b }) => b.at !== 'running', { fairness: [weak('a'), weak('b')] }),
        ],
      }),
    );
    expect(outcome).toBe('holds');
  });
});
