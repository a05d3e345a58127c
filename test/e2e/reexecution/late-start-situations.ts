/** Programs that fail only after a late start, a slow call or an extreme random number. */
import { expect, test } from 'vitest';
import { checkSituation, END, each, PUNCTUAL, type Setup, sleep, violates } from './setup.ts';

const set = { preemptions: 2 };

export function timeInRedis({ cache, io: [one] }: Setup): void {
  const world = { cache };

  async function allow() {
    if (!(await one.set('hits', 1, 'EX', 60, 'NX'))) await one.incr('hits');
  }
  violates(
    END,
    'a counter expires between two commands, and comes back without a lifetime',
    { world, tasks: { ann: allow, bob: allow }, end: async () => (await one.ttl('hits')) !== -1 },
    '1 min 1 ms pass while INCR hits is pending',
  );

  async function flushLater() {
    const seen = Number(await one.get('views'));
    await one.incr('requests');
    setTimeout(() => void one.set('views', seen + 1), 5000);
  }
  violates(END, 'a timer that is pending when all tasks have ended fires', {
    world,
    tasks: { ann: flushLater, bob: flushLater },
    end: ({ cache }) => cache['views'] === undefined || cache['views'] === cache['requests'],
    set,
  });

  violates(
    END,
    'a rare branch is taken',
    {
      world,
      tasks: {
        ann: () =>
          one.set('session', 1).then(async () => Math.random() < 0.01 && one.del('session')),
      },
      end: ({ cache }) => cache['session'] === '1',
    },
    'draws a random number of almost 0',
  );

  /** The lease in its memory ends five seconds before the timer renews it. */
  async function renewsTooLate() {
    await one.ping();
    let until = Date.now() + 10_000;
    setTimeout(() => {
      until = Infinity;
    }, 15_000);
    return { check: () => one.set('isValid', String(Date.now() < until)) };
  }
  violates(
    END,
    'a request begins between the end of a lifetime in memory and a timer',
    { world, tasks: { ann: renewsTooLate }, end: ({ cache }) => cache['isValid'] === 'true', set },
    '10000 ms pass before ann.check begins',
  );

  violates(
    END,
    'a duplicate comes after its key has expired',
    {
      world,
      tasks: { ann: async () => (await one.set('seen', 1, 'EX', 60, 'NX')) && one.incr('charges') },
      end: ({ cache }) => cache['charges'] === '1',
      set: { ...set, duplication: 1, slowCall: 0 },
    },
    '1 min 1 ms pass before ann again begins',
  );
}

export function heartbeatInRedis({ cache, io: [one] }: Setup): void {
  async function work() {
    if (!(await one.set('lease', 1, 'PX', 30_000, 'NX'))) return;
    let beats = 0;
    const beat = setInterval(() => beats++ < 4 && one.pexpire('lease', 30_000), 10_000);
    if ((await one.incr('workers')) > 1) await one.set('overlap', 1);
    await new Promise((resolve) => setTimeout(resolve, 85_000));
    clearInterval(beat);
    await one.decr('workers');
  }
  violates(
    END,
    'a lease expires after more timers than a late start can stop at',
    {
      world: { cache },
      tasks: { ann: work, bob: work },
      end: ({ cache }) => cache['overlap'] === undefined,
      set: { slowCall: 0, preemptions: 0 },
    },
    'while timers fire',
  );
}

export function timeInPostgres({ db, rows }: Setup): void {
  const world = { db };
  async function buy(who: string) {
    const held = await rows(
      `INSERT INTO events (key, note, at) VALUES ('seat', $1, now() + interval '10 minutes')
       ON CONFLICT (key) DO UPDATE SET note = $1, at = excluded.at WHERE events.at < now() AND events.note <> 'sold' RETURNING 1`,
      who,
    );
    if (held.length > 0) await rows("UPDATE events SET note = 'sold'");
    return held.length;
  }
  violates(
    END,
    'a hold expires before its sale',
    { world, tasks: each('ann bob', buy), end: ({ ann, bob }) => ann.result !== bob.result, set },
    '^ a slow call',
  );

  async function retry() {
    const insert = () => rows('INSERT INTO jobs (done) VALUES (7)');
    const first = insert();
    if (await Promise.race([first.then(() => false), sleep(3000).then(() => true)])) await insert();
    await first;
  }
  violates(
    END,
    'a retry after a timeout inserts twice',
    { world, tasks: { ann: retry }, end: ({ db }) => db.jobs.length === 3, set },
    '3000 ms pass while INSERT INTO jobs (done) VALUES (7) is pending\n           ^ a slow call',
  );

  test('a reading of the real clock is UNTESTED until no time passes', async () => {
    const tasks = each('ann bob', () => rows('SELECT timeofday()').then(() => {}));
    expect(await checkSituation({ world, tasks, set })).toMatchObject({
      verdict: 'UNTESTED',
      diagnostics: [{ code: 'expiry-not-explored' }],
    });
    expect(await checkSituation({ world, tasks, set: PUNCTUAL })).toMatchObject({
      verdict: 'HOLDS',
      diagnostics: [],
    });
  });
}
