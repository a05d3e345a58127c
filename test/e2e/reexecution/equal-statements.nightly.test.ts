// Compares the orders in which Holds completes equal statements with all permutations, and replays the schedules of older releases.
import postgresJs from 'postgres';
import { expect, onTestFinished, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../checker/index.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';
import { checkSituation, describeSituations, type Setup } from './setup.ts';

interface Client {
  query(id: number): PromiseLike<unknown>;
  end(): unknown;
}

const READ = 'SELECT count(*) FROM accounts WHERE id = $1';

const permutations = (ids: readonly number[]): readonly string[] =>
  ids.length === 0
    ? ['']
    : ids.flatMap((id) =>
        permutations(ids.filter((other) => other !== id)).map((rest) => id + rest),
      );

/** Sends a query for each id at once, and returns the ids in the order of the responses. */
async function load(client: Client, ids: readonly number[]): Promise<string> {
  let order = '';
  await Promise.all(ids.map((id) => client.query(id).then(() => (order += id))));
  return order;
}

function clientsOf({ newPool, newRedis, database }: Setup): Readonly<Record<string, () => Client>> {
  /** Runs the statements on one connection of a pool. */
  const pg =
    (statements: readonly string[], options = {}) =>
    (): Client => {
      const pool = newPool(options);
      async function query(id: number) {
        const client = await pool.connect();
        for (const text of statements) await client.query(text, text === READ ? [id] : []);
        client.release();
      }
      return { query, end: () => pool.end() };
    };
  const js = (prepare: boolean) => (): Client => {
    const sql = postgresJs(database.url, { max: 10 });
    return { query: (id) => sql.unsafe(READ, [id], { prepare }), end: () => sql.end() };
  };
  return {
    pg: pg([READ]),
    'pg after a SET': pg(['SET statement_timeout = 0', READ]),
    'pg with connections that expire': pg([READ], { maxUses: 2 }),
    'postgres.js': js(true),
    'postgres.js without prepared statements': js(false),
    'several Redis connections': () => {
      const clients = Array.from({ length: 4 }, newRedis);
      // As in a pool, the connection that was released first is used first.
      async function query(id: number) {
        const client = clients.shift();
        await client?.get(`key:${id}`);
        if (client) clients.push(client);
      }
      return { query, end: () => Promise.all(clients.map((client) => client.quit())) };
    },
  };
}

function orders(setup: Setup): void {
  const { db, cache, newPool } = setup;
  async function ordersOf(ann: () => Promise<string>) {
    const seen = new Set<unknown>();
    const { outcome } = await checkSituation({
      world: { db, cache },
      tasks: { ann },
      end: (view) => void seen.add(view.ann.result),
    });
    expect(outcome).toBe('holds');
    return [...seen].sort();
  }

  for (const [name, connect] of Object.entries(clientsOf(setup)))
    test(`requests with ${name}`, async () => {
      const client = connect();
      onTestFinished(async () => void (await client.end()));
      if (name.includes('Redis')) await load(client, [1, 2, 3, 4]);
      // Four requests take four times as long, so one client stands for the others.
      const ids = name === 'pg' ? [1, 2, 3, 4] : [1, 2, 3];
      expect(await ordersOf(() => load(client, ids))).toEqual(permutations(ids));
    });

  test('a pool that the task creates', async () => {
    async function ann() {
      const pool = newPool();
      const client = { query: (id: number) => pool.query(READ, [id]), end: () => pool.end() };
      return load(client, [1, 2, 3]).finally(client.end);
    }
    expect(await ordersOf(ann)).toEqual(permutations([1, 2, 3]));
  });

  test('the third request cannot come first in a pool of two', async () => {
    const pool = newPool({ max: 2 });
    const client = { query: (id: number) => pool.query(READ, [id]), end: () => pool.end() };
    onTestFinished(client.end);
    expect(await ordersOf(() => load(client, [1, 2, 3]))).toEqual(['123', '132', '213', '231']);
  });
}

function savedSchedules({ db, pool }: Setup): void {
  const client = { query: (id: number) => pool.query(READ, [id]), end() {} };
  const never = (order: string) =>
    spec(
      inEveryOrder({ name: 'load', world: { db }, tasks: { ann: () => load(client, [1, 2, 3]) } }),
      {
        about: 'three equal statements',
        properties: [atEnd('another order', ({ ann }) => ann.result !== order)],
      },
    );
  const CURRENT = ['ann', 'ann#3:by-age', 'ann:by-age', 'ann'];
  const OLD = ['ann', 'ann#3', 'ann', 'ann'];

  test('a schedule names equal statements by their age', async () => {
    expect((await check(never('312'))).counterexample?.trace.schedule).toEqual(CURRENT);
  });

  test.each([
    ['312', CURRENT, 'violated', []],
    ['312', OLD, 'violated', []],
    ['321', CURRENT, 'holds', []],
    ['321', OLD, 'holds', ['schedule-outdated']],
  ])(
    'without the order %s, the schedule %j gives %s and %j',
    async (order, schedule, outcome, codes) => {
      const result = await check(never(order), { schedule });
      expect([result.outcome, result.diagnostics.map(({ code }) => code)]).toEqual([
        outcome,
        codes,
      ]);
    },
  );

  async function replay(order: string, schedule: readonly string[]) {
    const { counterexample } = await check(never('312'));
    const files = new Map([['saved.json', JSON.stringify({ ...counterexample?.trace, schedule })]]);
    return run(['replay', 'saved.json'], [never(order)], { files });
  }

  test('replay confirms an older schedule that still has its verdict', async () => {
    expect(await replay('312', OLD)).toMatchObject({ code: 0 });
  });

  test('replay says that an older schedule predates the correction', async () => {
    const { code, out } = await replay('321', OLD);
    expect(code).toBe(1);
    expect(out).toMatchInlineSnapshot(`
      "The schedule predates a correction of Holds. This does not show a fix.

      load: the schedule of saved.json

      differs  in the property
        The schedule does not say which of several equal statements comes first, so it predates the
        correction of their order in Holds 1.8, or a change of the code. It may now mean another order
        than the one that it was saved for.

      This does not show a fix. To find out, run: npm run check load
      "
    `);
  });

  test('replay reports a fix if the schedule is current', async () => {
    const { out } = await replay('321', CURRENT);
    expect(out).toContain('"another order" is not violated');
    expect(out).not.toContain('predates');
  });
}

await describeSituations({
  'equal statements end in every order': orders,
  'saved schedules': savedSchedules,
});
