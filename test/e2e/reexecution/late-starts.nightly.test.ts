/** Late starts, slow calls and extreme random numbers with real servers. */

import lodash from 'lodash';
import postgresJs from 'postgres';
import { expect, onTestFinished, test } from 'vitest';
import { invariant } from '../../../checker/index.ts';
import { isOkInNode, stepsIn } from '../../oracles/late-starts/plain-node.ts';
import { type Program, recompute, twoOfThree } from '../../oracles/late-starts/programs.ts';
import { checkProgram } from '../../oracles/late-starts/specs.ts';
import { lockWithLifetime, unrenewedLease } from '../../oracles/late-starts/timed-programs.ts';
import {
  checkSituation,
  describeSituations,
  END,
  holds,
  PUNCTUAL,
  type Setup,
  type Situation,
  sleep,
  violates,
} from './setup.ts';

const set = { preemptions: 2 };

function withRedis({ cache, io }: Setup): void {
  const [one] = io;
  const real = { server: cache, clients: io };

  test('a lock that is never released needs a late start', async () => {
    const verdictOf = async (isFixed: boolean, lateStart: number) =>
      (await checkProgram(recompute, { isFixed, real, set: { lateStart, slowCall: 0 } })).verdict;
    expect(await verdictOf(false, 0)).toBe('HOLDS');
    expect(await verdictOf(false, 1)).toBe('VIOLATED');
    expect(await verdictOf(true, 1)).toBe('HOLDS');
  });

  test('a limit for requests that arrive together holds only without it', async () => {
    const options = { isFixed: true, real, faults: { slowCall: 0 } };
    expect((await checkProgram(twoOfThree, { ...options, set: { lateStart: 0 } })).verdict).toBe(
      'HOLDS',
    );
    expect((await checkProgram(twoOfThree, options)).verdict).toBe('VIOLATED');
  });

  test.each(Object.entries<Program>({ unrenewedLease, lock: lockWithLifetime(['ann', 'bob']) }))(
    'the counterexample of %s happens in plain Node.js, and the correction holds',
    async (_, program) => {
      const verdictOf = async (isFixed: boolean) =>
        (await checkProgram(program, { isFixed, real, set: isFixed ? { slowCall: 0 } : {} }))
          .verdict;
      expect([await verdictOf(false), await verdictOf(true)]).toEqual(['VIOLATED', 'HOLDS']);
      const { counterexample } = await checkProgram(program, { isFixed: false });
      onTestFinished(async () => void (await one.del('lock')));
      expect(await isOkInNode(program, stepsIn(counterexample?.text), one)).toBe(false);
    },
  );
}

function withLifetimes({ cache, io: [one] }: Setup): void {
  const world = { cache };

  async function shop() {
    await one.multi().set('cart', 1, 'EX', 600).set('reservation', 1, 'EX', 600).exec();
    return {
      browse: () => one.expire('cart', 600),
      pay: async () => one.set('paid', String(await one.mget('cart', 'reservation'))),
    };
  }
  const cart: Situation = { world, tasks: { shop }, end: ({ cache }) => cache['paid'] !== '1,' };
  holds('a sliding expiry with one unit', { ...cart, set: { ...set, slowCall: 0 } });
  violates(
    END,
    'a sliding expiry with two units',
    { ...cart, set: { ...set, lateStart: 2, slowCall: 0 } },
    '5 min pass before',
  );
}

function timersAndDuplicates({ cache, io: [one, two] }: Setup): void {
  const world = { cache };

  /** Saves how long the timer of a package has taken. */
  function edit(): void {
    const editedAt = Date.now();
    lodash.debounce(() => one.set('waited', Date.now() - editedAt), 200)();
  }
  const isPrompt: Situation['end'] = ({ cache }) => Number(cache['waited'] ?? 0) <= 200;
  const view = () => two.get('waited');
  holds('the timer of a package fires on time in an idle server', {
    world,
    tasks: { ann: () => ({ edit, view }) },
    end: isPrompt,
    set,
  });
  holds('and in a task that has returned', {
    world,
    tasks: { ann: edit, bob: view },
    end: isPrompt,
    set,
  });
}

function withPostgres({ db, rows, database, transaction }: Setup): void {
  type Insert = (keys: readonly string[]) => Promise<unknown>;
  const withPg: Insert = (keys) => rows('INSERT INTO events (key) SELECT unnest($1::text[])', keys);

  function batches(insert: Insert, isFixed: boolean): Situation {
    function ann() {
      let batch: string[] = [];
      let flushed: Promise<void> | undefined;
      async function flush() {
        await sleep(50);
        const keys = [...batch];
        if (isFixed) [batch, flushed] = [[], undefined];
        await insert(keys);
        if (!isFixed) [batch, flushed] = [[], undefined];
      }
      const record = (key: string) => () => {
        batch.push(key);
        flushed ??= flush();
        return flushed;
      };
      return { first: record('first'), second: record('second') };
    }
    return { world: { db }, tasks: { ann }, end: ({ db }) => db.events.length === 2, set };
  }

  violates(END, 'a batch loses an event', batches(withPg, false), '50 ms pass before ann.');
  holds('the corrected batch, through a pool of pg', batches(withPg, true));

  test('the corrected batch, through postgres.js, whose connections have lifetimes', async () => {
    const sql = postgresJs(database.url, { idle_timeout: 20 });
    onTestFinished(() => sql.end({ timeout: 0 }));
    const insert: Insert = (keys) => sql`INSERT INTO events (key) SELECT unnest(${keys}::text[])`;
    expect((await checkSituation(batches(insert, true))).verdict).toBe('HOLDS');
  });

  test('the idle timers of a pool cause no late starts', async () => {
    const insert = () => rows('INSERT INTO jobs DEFAULT VALUES');
    const ann = () => ({ first: insert, second: insert });
    const executionsWith = async (lateStart: number) =>
      (await checkSituation({ world: { db }, tasks: { ann }, set: { ...set, lateStart } })).states;
    expect(await executionsWith(1)).toBe(await executionsWith(0));
  });

  violates(
    END,
    'a step that releases a lock names the task whose write follows at once',
    {
      world: { db },
      tasks: {
        async ann() {
          await transaction(async (query) => {
            await query('UPDATE jobs SET done = 1 WHERE id = 1');
            await sleep(20);
          });
        },
        bob: () => sleep(10).then(() => rows('UPDATE jobs SET done = 2 WHERE id = 1')),
      },
      end: () => false,
    },
    'so the waiting statement of bob takes effect too: db.jobs[1].done 0 → 2',
  );

  test('a trace ends with the statements that are still pending', async () => {
    const { counterexample } = await checkSituation({
      world: { db },
      tasks: { ann: () => withPg(['first']).then(() => rows('DELETE FROM events')) },
      properties: [invariant('no event', ({ db }) => db.events.length === 0)],
    });
    expect(counterexample?.text).toContain(
      '…  ann  DELETE FROM events was called, but has not taken effect',
    );
  });
}

const twice = (task: () => unknown) => ({ ann: task, bob: task });

const codesIn = (world: Situation['world']) => async (situation: Omit<Situation, 'world'>) => {
  const { verdict, diagnostics } = await checkSituation({ world, set, ...situation });
  return [verdict, ...diagnostics.map(({ code }) => code)];
};

function clockOfPostgres({ db, rows, transaction }: Setup): void {
  const codesOf = codesIn({ db });
  const isFresh = ([row]: readonly Readonly<Record<string, Date>>[]) =>
    Date.now() - Number(row?.['at']) < 3_600_000;
  const areFresh: Situation['end'] = ({ ann, bob }) => ann.result === true && bob.result === true;

  test.each([
    ['a default', 'INSERT INTO events DEFAULT VALUES RETURNING at'],
    ['a value', "INSERT INTO events (at) VALUES (now() + interval '1 minute') RETURNING at"],
    ['a selected value', 'INSERT INTO events (at) SELECT now() WHERE true RETURNING at'],
    [
      'an assignment',
      'WITH one AS (SELECT 1 WHERE true) UPDATE jobs SET done = (SELECT 1 WHERE true), id = id + 0 * extract(year FROM now()) RETURNING now() AS at',
    ],
  ])('now() as %s is never behind after a late start', async (_, sql) => {
    const tasks = twice(() => rows(sql).then(isFresh));
    expect(await codesOf({ tasks, end: areFresh, set: { slowCall: 0 } })).toEqual(['HOLDS']);
  });

  test('nor is it in an atEnd', async () => {
    const tasks = twice(() => rows('INSERT INTO events (at) VALUES ($1)', new Date()));
    const end = async () =>
      (await rows("SELECT FROM events WHERE at > now() + interval '1 day'")).length === 0;
    expect(await codesOf({ tasks, end })).toEqual(['HOLDS']);
  });

  test('a request that begins late finds a default outdated', async () => {
    async function claim() {
      await rows("DELETE FROM events WHERE at < now() - interval '1 day'");
      return (
        await rows("INSERT INTO events (key) VALUES ('k') ON CONFLICT DO NOTHING RETURNING 1")
      ).length;
    }
    const end: Situation['end'] = ({ ann, bob }) => ann.result !== bob.result;
    expect(await codesOf({ tasks: twice(claim), end })).toEqual(['VIOLATED']);
    expect(await codesOf({ tasks: twice(claim), end, set: PUNCTUAL })).toEqual(['HOLDS']);
  });

  test('a transaction may be the first to read it, on a path that only a race takes', async () => {
    async function ann() {
      if ((await rows('SELECT FROM jobs WHERE done = 1')).length === 0) return true;
      const [row] = await transaction((query) => query('SELECT now() AS at'));
      return Number(row?.['at']) > 0;
    }
    const tasks = { ann, bob: () => rows('UPDATE jobs SET done = 1') };
    expect(await codesOf({ tasks, end: ({ ann }) => ann.result })).toEqual(['HOLDS']);
  });
}

function realClockOfPostgres({ db, rows }: Setup): void {
  const codesOf = codesIn({ db });
  const readRealClock = () => rows('SELECT timeofday()').then(() => {});

  test('such a reading after a timer is UNTESTED, and is checked once it is accepted', async () => {
    const situation = { tasks: { ann: () => sleep(50).then(readRealClock) }, end: () => false };
    const accept = { 'expiry-not-explored': 'the time is not used' };
    expect(await codesOf(situation)).toEqual(['UNTESTED', 'expiry-not-explored']);
    expect(await codesOf({ ...situation, accept })).toContain('VIOLATED');
  });
}

function calendarOfPostgres({ db, rows }: Setup): void {
  async function counterexampleAt(field: 'minute' | 'hour', value: number) {
    const sql = `SELECT FROM jobs WHERE extract(${field} FROM now() AT TIME ZONE 'UTC') = $1`;
    const { counterexample } = await checkSituation({
      world: { db },
      tasks: { ann: async () => (await rows(sql, value)).length },
      end: ({ ann }) => ann.result === 0,
    });
    return counterexample;
  }

  test('a bug in a minute that only a date reaches is found, and its schedule has that minute', async () => {
    // No round length ends about 44 minutes past the present one, and the end of a month is in an odd minute.
    const minute = (2 * Math.floor(new Date().getUTCMinutes() / 2) + 44) % 60;
    const counterexample = await counterexampleAt('minute', minute);
    expect(counterexample?.text).toContain(`:${String(minute).padStart(2, '0')} UTC`);
    expect(counterexample?.trace.schedule?.[0]).toMatch(/^wait:phase-/);
  });

  test('a bug in an hour that a round length reaches is found, and its schedule has its date', async () => {
    const counterexample = await counterexampleAt('hour', (new Date().getUTCHours() + 2) % 24);
    expect(counterexample?.text).toContain('^ a late start');
    expect(counterexample?.trace.schedule?.at(-1)).toMatch(/^date:/);
  });

  test('an update reads no default, unless it names one', async () => {
    const isProbed = async (sql: string) => {
      const { reexecution } = await checkSituation({
        world: { db },
        tasks: { ann: () => rows(sql) },
      });
      return reexecution?.caveats.some((caveat) => caveat.includes('were only probed'));
    };
    expect(await isProbed("UPDATE events SET note = 'seen'")).toBe(false);
    expect(await isProbed('UPDATE events SET at = DEFAULT')).toBe(true);
  });
}

function idleConnections({ db, newPool }: Setup): void {
  const poolForTest = () => {
    const pool = newPool({ max: 1 });
    onTestFinished(() => pool.end());
    return pool;
  };

  test('a pool keeps an idle connection, so its statement on connecting does not return', async () => {
    let connections = 0;
    const pool = poolForTest().on('connect', (client) => {
      connections++;
      void client.query("SELECT set_config('timezone', 'UTC', false)");
    });
    await pool.query('SELECT 1');
    const ann = () => pool.query('SELECT 1').then(() => sleep(60_000));
    const { verdict } = await checkSituation({ world: { db }, tasks: { ann } });
    expect([verdict, connections]).toEqual(['HOLDS', 1]);
  });

  test.each([
    ['a lock', 'SELECT pg_advisory_lock(1)', "SELECT FROM pg_locks WHERE locktype = 'advisory'"],
    [
      'a setting',
      "SET app.user_id = '7'",
      "SELECT WHERE current_setting('app.user_id', true) = '7'",
    ],
  ])('it closes one that has %s', async (_, change, query) => {
    const pool = poolForTest();
    async function ann() {
      await pool.query(change);
      await sleep(60_000);
      return (await pool.query(query)).rowCount;
    }
    const end: Situation['end'] = ({ ann }) => ann.result === 1;
    expect((await checkSituation({ world: { db }, tasks: { ann }, end })).verdict).toBe('VIOLATED');
  });
}

await describeSituations({
  "PostgreSQL's calendar": calendarOfPostgres,
  'idle connections': idleConnections,
  "PostgreSQL's clock": clockOfPostgres,
  "PostgreSQL's real clock": realClockOfPostgres,
  'with Redis': withRedis,
  lifetimes: withLifetimes,
  'timers and duplicates': timersAndDuplicates,
  'with PostgreSQL': withPostgres,
});
