// Application code that must not pass beside a real server without having run, and correct code that resembles it.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  atEnd,
  inEveryOrder,
  invariant,
  reachable,
  serializable,
  spec,
} from '../../../checker/index.ts';
import { warningsOf } from '../../../checker/search/engine/diagnostic.ts';
import {
  added,
  checkSituation,
  each,
  PUNCTUAL,
  type Setup,
  type Situation,
  type ViewProperty,
} from './setup.ts';

const INCREMENT = 'UPDATE accounts SET balance = balance + 1 WHERE id = 1';

/** Expects a verdict, followed by the warnings. One preemption is enough unless the situation says otherwise. */
function gives(expected: readonly string[], name: string, situation: Situation): void {
  test(name, async () => {
    const result = await checkSituation({ set: { preemptions: 1 }, ...situation });
    const warnings = warningsOf(result).map(({ code, subject }) => `${code}: ${subject}`);
    expect([result.verdict.toLowerCase(), ...warnings]).toEqual(expected);
  });
}

export function repliesToRequests({ db, cache, rows, io }: Setup): void {
  const increment = async () => void (await rows(INCREMENT));
  gives(['holds'], 'two requests of a server send the same statement', {
    world: { db },
    tasks: { server: () => ({ ann: increment, bob: increment }) },
    end: added(2),
  });

  test('a reply overtakes that to another request of the server, for two preemptions', async () => {
    function server() {
      let cached: number | undefined;
      return {
        async read() {
          cached ??= (await rows('SELECT balance FROM accounts WHERE id = 1'))[0]?.['balance'];
        },
        async write() {
          await increment();
          cached = undefined;
        },
        get cached() {
          return cached;
        },
      };
    }
    const caching = spec(inEveryOrder({ name: 'caching', world: { db }, tasks: { server } }), {
      about: 'a cache that a write invalidates',
      properties: [atEnd('the cache is fresh', ({ server }) => server.cached !== 100)],
    });
    expect((await check(caching)).counterexample?.trace.schedule).toContain('server.read:slow');
    expect((await check(caching, { set: { preemptions: 1 } })).outcome).toBe('holds');
  });

  test('the replies of one connection keep their order', async () => {
    const replies: number[] = [];
    const count = async () => void replies.push(await io[0].incr('count'));
    const result = await checkSituation({
      world: { cache },
      tasks: { server: () => ({ ann: count, bob: count }) },
      end: () => expect(replies.splice(0)).toEqual([1, 2]),
    });
    expect(result.outcome).toBe('holds');
  });

  test('slow replies add few executions', async () => {
    const read = (table: string) => async () => {
      for (const columns of ['count(*)', '*', '1']) await rows(`SELECT ${columns} FROM ${table}`);
    };
    const server = () => ({ ann: read('accounts'), bob: read('jobs'), cem: read('events') });
    const { states } = await checkSituation({
      world: { db },
      tasks: { server },
      set: { preemptions: 2 },
    });
    // There are 402 without them.
    expect(states).toBe(456);
  });
}

export function endings({ db, rows, newPool }: Setup): void {
  const increment = () => rows(INCREMENT);
  test('no query fails without a fault, even if a witness is reached', async () => {
    const pool = newPool();
    onTestFinished(() => pool.end());
    const errors: unknown[] = [];
    async function signUp() {
      const client = await pool.connect();
      try {
        await client.query('SELECT pg_advisory_lock(1)');
        if ((await rows('SELECT FROM events')).length === 0)
          await rows('INSERT INTO events DEFAULT VALUES');
        await client.query('SELECT pg_advisory_unlock(1)');
      } catch (error) {
        errors.push(error);
      }
      client.release();
    }
    const { outcome } = await checkSituation({
      world: { db },
      tasks: each('ann bob', signUp),
      properties: [
        reachable('ann is first', ({ ann, bob }) => ann.at === 'done' && bob.at !== 'done'),
      ],
      end: (view) => view.db.events.length === 1,
      set: { ...PUNCTUAL, preemptions: 2 },
    });
    expect([outcome, errors]).toEqual(['holds', []]);
  });

  test('a task may return a Set, a Map, or a record that contains them', async () => {
    class Account {
      readonly changed = new Set(['balance']);
      readonly related = new Map([[{ id: 1 }, new Set([{ id: 2 }])]]);
    }
    const tasks = {
      ann: () => increment().then(() => new Set([1])),
      bob: () => increment().then(() => new Account()),
    };
    const { counterexample } = await check(
      spec(inEveryOrder({ name: 'results', world: { db }, tasks }), {
        about: 'collections in results',
        properties: [
          serializable(),
          atEnd('no 1', ({ ann, bob }) => !ann.result?.has(1) || bob.result?.related.size !== 1),
        ],
      }),
    );
    expect(counterexample?.property).toBe('no 1');
  });
}

export function warmCaches({ db, cache, rows, io }: Setup): void {
  /** Tasks that call `fill` only until it has succeeded once. */
  function cached(fill: () => Promise<unknown>) {
    let isFilled = false;
    const tasks = each('ann bob', async () => {
      if (!isFilled) await fill();
      isFilled = true;
      await rows(INCREMENT);
    });
    const clear = () => {
      isFilled = false;
    };
    return { world: { db, cache }, tasks, clear };
  }
  const insert = () => rows('INSERT INTO events DEFAULT VALUES');
  const WARNING = 'cache-outlives-execution: ann';

  gives(['untested', WARNING], 'a cached insert', cached(insert));
  gives(
    ['untested', WARNING],
    'a cached call of a function',
    cached(() => rows('SELECT abs(-1)')),
  );
  gives(
    ['untested', WARNING],
    'a cached script',
    cached(() => io[0].eval('return 7', 0)),
  );
  gives(
    ['untested', WARNING],
    'a statement that also runs without the cache',
    cached(() => rows(INCREMENT)),
  );
  gives(['violated', WARNING], 'a cache that causes a violation', {
    ...cached(insert),
    properties: [
      invariant('an event comes first', (view) => added(0)(view) || view.db.events.length > 0),
    ],
  });
  const cleared = cached(insert);
  gives(['violated'], 'the remedy shows the race', {
    tasks: cleared.tasks,
    world: () => {
      cleared.clear();
      return { db };
    },
    end: (view) => view.db.events.length === 1,
  });
  gives(
    ['holds'],
    'a driver asks for the types once',
    cached(() => rows('SELECT t.oid FROM pg_type t LIMIT 1')),
  );
  const lua = "return redis.call('incr', KEYS[1])";
  const hash = createHash('sha1').update(lua).digest('hex');
  gives(['holds'], 'a script is sent only if the server lacks it', {
    world: { cache },
    tasks: each('ann bob', () => io[0].evalsha(hash, 1, 'n').catch(() => io[0].eval(lua, 1, 'n'))),
  });
}

export function pendingTimers({ db, rows }: Setup): void {
  const after = (start: () => unknown) => ({
    world: { db },
    tasks: { ann: () => rows(INCREMENT).then(async () => void (await start())) },
  });
  const later = () => setTimeout(() => rows(INCREMENT), 50);
  const WARNING = 'background-work-dropped: ann';
  const withTimeout = () =>
    Promise.race([rows(INCREMENT), new Promise((_, reject) => setTimeout(reject, 5000))]);

  gives(['holds'], 'work after the response runs', { ...after(later), end: added(2) });
  gives(
    ['untested', WARNING],
    'an interval',
    after(() => setInterval(() => {}, 60_000)),
  );
  const inServer = (work: () => unknown) => ({
    world: { db },
    set: { lateStart: 0, slowCall: 0 },
    tasks: {
      ann() {
        setInterval(work, 60_000).unref();
        return { add: () => rows(INCREMENT) };
      },
    },
  });
  gives(['holds'], 'a quiet interval in a server', inServer(Date.now));
  gives(
    ['untested', WARNING],
    'an interval without a ref that has work',
    inServer(() => rows(INCREMENT).catch(() => {})),
  );
  gives(
    ['holds'],
    'a cleared timer',
    after(() => clearTimeout(later())),
  );
  gives(
    ['holds'],
    'a timer for which the process would not wait',
    after(() => later().unref()),
  );
  gives(['holds'], 'timeouts that are never cleared', {
    ...after(() => withTimeout().then(withTimeout)),
    set: { slowCall: 0 },
  });
  gives(['holds'], 'such a timeout with a pause', {
    ...after(() => withTimeout().catch(() => {})),
    set: { pause: 1 },
  });
}

export function invalidStatements({ db, cache, rows, transaction, io, newPool }: Setup): void {
  const catching = (work: () => Promise<unknown>) => ({
    world: { db, cache },
    tasks: { ann: () => work().catch(() => 500) },
  });
  const WARNING = 'invalid-statement: ann';
  const missing = () => rows('SELECT FROM audit');

  gives(['untested', WARNING], 'a missing table', catching(missing));
  gives(
    ['untested', WARNING],
    'a missing column in a transaction',
    catching(() => transaction((query) => query('UPDATE jobs SET state = 1'))),
  );
  gives(
    ['untested', WARNING],
    'a missing constraint',
    catching(() => rows('INSERT INTO jobs VALUES (9) ON CONFLICT (done) DO NOTHING')),
  );
  gives(
    ['untested', WARNING],
    'an unknown command of Redis',
    catching(() => io[0].call('JSON.GET', 'key')),
  );
  gives(
    ['holds'],
    'a probe for an optional table',
    catching(() => missing().catch(() => rows(INCREMENT))),
  );
  gives(
    ['holds'],
    'a fallback after bad input',
    catching(() => rows("SELECT to_tsquery('a b &')").catch(() => rows(INCREMENT))),
  );
  gives(
    ['holds'],
    'a duplicate key',
    catching(() => rows('INSERT INTO jobs VALUES (1)')),
  );
  const single = newPool({ max: 1 });
  afterAll(() => single.end());
  async function probe() {
    await single.query('SELECT FROM audit').catch(() => {});
    await single.query(INCREMENT);
  }
  gives(['holds'], 'tasks that probe through a pool of one', {
    world: { db },
    tasks: each('ann bob', probe),
  });
  gives(['holds'], 'requests that probe through a pool of one', {
    world: { db },
    tasks: { server: () => each('ann bob', probe) },
  });
  gives(['violated'], 'an error that escapes', {
    world: { db },
    tasks: { ann: missing, bob: () => rows(INCREMENT) },
  });
}

export function weakProperties({ db, cache, rows, io }: Setup): void {
  const racy = {
    world: { db, cache },
    tasks: each('ann bob', async () => {
      if ((await rows('SELECT FROM events')).length === 0)
        await rows('INSERT INTO events DEFAULT VALUES');
    }),
    set: { ...PUNCTUAL, preemptions: 1 },
  };
  const unknown = (name: string) => ['holds', `unknown-field: ${name} in all is well`];
  /** The types would not allow these reads. */
  const untyped = (value: unknown) => Object(value);

  const idle = {
    world: { cache },
    tasks: {
      ann: () => io[0].rpush('jobs', 'mail'),
      async bob() {
        while (await io[1].blpop('jobs', 0)) await io[1].incr('done');
      },
    },
    accept: { 'task-waits-forever: bob': 'it waits for more jobs' },
  };
  gives(['holds'], 'atEnd runs beside a worker whose wait is accepted', {
    ...idle,
    end: async () => (await io[0].get('done')) === '1',
  });
  gives(['violated'], 'atEnd can fail beside that worker', {
    ...idle,
    end: (view) => view.cache['done'] === '2',
  });
  gives(['violated'], 'atEnd returns a count', {
    ...racy,
    end: async () => (await rows('SELECT FROM events HAVING count(*) = 1')).length,
  });
  gives(['violated'], 'atEnd always returns 0 from its clean-up', {
    ...racy,
    end: () => io[0].del('lock'),
  });
  gives(['holds'], 'atEnd skips an assertion', {
    ...racy,
    end: (view) => (view.db.events.length > 1 ? assert.ok(true) : undefined),
  });
  test('a witness of success shows that a handler catches an error in every execution', async () => {
    async function book() {
      try {
        const [plan] = await rows('SELECT balance FROM accounts WHERE id = 9');
        return untyped({ plan }).plan.balance > 0 ? 201 : 409;
      } catch {
        return 500;
      }
    }
    const success: ViewProperty = reachable('ann books', ({ ann }) => ann.result === 201);
    const result = await checkSituation({
      world: { db },
      tasks: each('ann bob', book),
      properties: [success],
    });
    expect(result.properties.at(-1)).toMatchObject({ name: 'ann books', status: 'unreachable' });
  });
  gives(unknown('blance'), 'a misspelt column', {
    ...racy,
    end: (view) => !view.db.accounts.some((row) => untyped(row).blance < 0),
  });
  gives(unknown('orders'), 'a missing table', {
    ...racy,
    end: (view) => !untyped(view.db).orders?.length,
  });
  gives(['holds'], 'a column that is null, and an absent key', {
    ...racy,
    end: (view) =>
      view.db.events.every((row) => untyped(row).note === null) && view.cache['lock'] === undefined,
  });
  gives(['holds'], 'rows can be cloned and compared', {
    ...racy,
    end: (view) => assert.deepEqual(structuredClone(view.db.jobs[0]), { id: 1, done: 0 }),
  });
}
