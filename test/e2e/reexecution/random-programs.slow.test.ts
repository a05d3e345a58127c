import fc from 'fast-check';
import { expect, test } from 'vitest';
import { runs } from '../../support/samples.ts';
import { missingPostgres, missingRedis } from '../../support/servers.ts';
import { checkSituation, type Setup, startServers } from './setup.ts';

const SCHEMA = `
  CREATE TABLE a (id int PRIMARY KEY, n int); CREATE TABLE b (n int); CREATE TABLE c (n int UNIQUE);
  CREATE TABLE child (a int REFERENCES a ON DELETE CASCADE); CREATE TABLE log (n int);
  CREATE FUNCTION raise_b() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN UPDATE b SET n = n + 5; RETURN NULL; END';
  CREATE TRIGGER logged AFTER INSERT ON log EXECUTE FUNCTION raise_b()`;

const ROWS = `DELETE FROM a; DELETE FROM b; DELETE FROM c; DELETE FROM log;
  INSERT INTO a VALUES (1, 1), (2, 2); INSERT INTO b VALUES (1); INSERT INTO child VALUES (2)`;

const CONTENTS = `SELECT ${['a', 'b', 'c', 'child', 'log'].map((table) => `(SELECT jsonb_agg(t ORDER BY t::text) FROM ${table} t) AS ${table}`)}`;

/** X is a number that depends on all responses so far. The commands in lower case go to Redis. */
const STATEMENTS = [
  ...['SELECT sum(n) FROM a', 'SELECT sum(n) FROM b', 'SELECT count(*) FROM child'],
  ...['UPDATE a SET n = X WHERE id = 1', 'UPDATE a SET n = n * 2 + X WHERE id = 2'],
  ...['UPDATE b SET n = n * 2 + X', 'DELETE FROM a WHERE id = 2', 'INSERT INTO c VALUES (1)'],
  ...['INSERT INTO c SELECT X WHERE NOT EXISTS (SELECT FROM c)', 'INSERT INTO child VALUES (2)'],
  ...['INSERT INTO log VALUES (X)', 'SELECT n FROM a WHERE id = 1 FOR UPDATE'],
  ...['get k', 'set k X', 'incr k', 'setnx k X'],
];

const LEVELS = ['', '', '', 'READ COMMITTED', 'REPEATABLE READ', 'SERIALIZABLE'];

/** Two tasks that choose among the same few statements, so that they conflict. At most one has a transaction, to keep the search small. */
const programs = fc
  .subarray(STATEMENTS, { minLength: 2, maxLength: 3 })
  .map((few) => fc.array(fc.constantFrom(...few), { minLength: 1, maxLength: 2 }))
  .chain((steps) => fc.tuple(steps, steps, fc.constantFrom(...LEVELS)))
  .map(([first, second, level]) => ({
    ann: level === '' ? first : [`BEGIN ISOLATION LEVEL ${level}`, ...first, 'COMMIT'],
    bob: second,
  }));

/** Its tasks conflict only through a trigger. */
const RACY = { ann: ['INSERT INTO log VALUES (X)'], bob: ['UPDATE b SET n = n * 2 + X'] };

const taskOf =
  ({ pool, io }: Setup, at: 0 | 1, steps: readonly string[]) =>
  async () => {
    const client = await pool.connect();
    const responses: unknown[] = [];
    for (const step of steps) {
      const hash = [...JSON.stringify(responses)].reduce(
        (sum, one) => (sum * 31 + one.charCodeAt(0)) % 97,
        Number(at),
      );
      const text = step.replace(/\bX\b/, String(hash));
      const [command = '', ...args] = text.split(' ');
      const response = /^[a-z]/.test(command)
        ? io[at].call(command, ...args)
        : client.query(text).then(({ rows, rowCount, command }) => [rows, rowCount, command]);
      responses.push(await response.catch(({ code }) => code));
    }
    client.release();
    return JSON.stringify(responses);
  };

test.skipIf(missingPostgres ?? missingRedis)(
  'neither a bounded search nor an uncontrolled run finds an outcome that the unbounded search lacks',
  { timeout: 600_000 },
  async ({ onTestFinished }) => {
    const setup = await startServers();
    onTestFinished(setup.stop);
    const { db, cache, rows, pool, io, database } = setup;
    await database.seed(SCHEMA);
    const reset = () => Promise.all([pool.query(ROWS), io[0].del('k')]);
    const outcomeAfter = async (results: readonly unknown[]) =>
      JSON.stringify([results, await rows(CONTENTS), await io[0].get('k')]);
    let racy = 0;
    await fc.assert(
      fc.asyncProperty(programs, async ({ ann, bob }) => {
        const tasks = { ann: taskOf(setup, 0, ann), bob: taskOf(setup, 1, bob) };
        const outcomesWithin = async (preemptions: number) => {
          const outcomes = new Set<string>();
          const { outcome } = await checkSituation({
            ...{ world: { db, cache }, tasks, set: { preemptions } },
            end: async (view) =>
              outcomes.add(await outcomeAfter([view.ann.result, view.bob.result])),
          });
          expect(outcome).toBe('holds');
          return [...outcomes];
        };
        await reset();
        const all = await outcomesWithin(99);
        expect(all).toEqual(expect.arrayContaining(await outcomesWithin(1)));
        racy += Number(all.length > 1);
        for (let trial = 0; trial < 10; trial++) {
          await reset();
          expect(all).toContain(await outcomeAfter(await Promise.all([tasks.ann(), tasks.bob()])));
        }
      }),
      { examples: [[RACY]], numRuns: 1 + runs(8), endOnFailure: true },
    );
    expect(racy).toBeGreaterThan(0);
  },
);
