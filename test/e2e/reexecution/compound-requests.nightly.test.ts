import { beforeAll, describe, expect, test } from 'vitest';
import { missingPostgres, missingRedis } from '../../support/servers.ts';
import { checkSituation, each, type Setup, startServers } from './setup.ts';

const TAKE = 'INSERT INTO seats SELECT WHERE NOT EXISTS (TABLE seats)';
const RAISE = 'UPDATE total SET n = n + 1';

const SCHEMA = `CREATE TABLE seats (); CREATE TABLE total AS SELECT 0 AS n;
  CREATE PROCEDURE take() LANGUAGE sql AS '${TAKE}';
  CREATE FUNCTION raise_once() RETURNS void LANGUAGE plpgsql AS 'BEGIN ${RAISE}; END';
  CREATE FUNCTION raise_twice() RETURNS void LANGUAGE plpgsql AS 'BEGIN ${RAISE}; ${RAISE}; END';
  CREATE TABLE audit (); CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
  CREATE CONSTRAINT TRIGGER late AFTER INSERT ON audit INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION pass();
  CREATE PROCEDURE raise_now() LANGUAGE plpgsql AS 'BEGIN ${RAISE}; COMMIT; END';
  CREATE PROCEDURE raise_later() LANGUAGE plpgsql AS 'BEGIN CALL raise_now(); END'`;

describe.skipIf(missingPostgres ?? missingRedis)('requests with several statements', () => {
  let setup: Setup;
  beforeAll(async () => {
    setup = await startServers();
    await setup.database.seed(SCHEMA);
    return setup.stop;
  });

  /** The outcome and the warnings if two tasks send these requests, and the responses that they can get. */
  async function verdictOf(...requests: readonly string[]) {
    const responses = new Set<string>();
    const tasks = each('ann bob', async () => {
      const client = await setup.pool.connect();
      for (const request of requests) {
        const tags = client
          .query(request)
          .then((all) => [all].flat().map(({ command }) => command));
        responses.add(String(await tags.catch(({ code }) => code)));
      }
      client.release();
    });
    const end = async () => (await setup.rows('TABLE seats')).length < 2;
    const situation = { world: { db: setup.db }, tasks, end, set: { preemptions: 1 } };
    const { outcome, diagnostics } = await checkSituation(situation);
    return {
      verdict: [outcome, ...diagnostics.map(({ code }) => code)],
      responses: [...responses],
    };
  }

  test.each([
    [`BEGIN; ${TAKE}; COMMIT;`],
    ['BEGIN', `${TAKE}; COMMIT`],
    ['CALL take()'],
    [`DO $$ BEGIN ${TAKE}; END $$`],
  ])('the commit of %s is delayed', async (...requests) => {
    expect((await verdictOf(...requests)).verdict[0]).toBe('violated');
  });

  test.each([
    [`${RAISE}; ${RAISE}`, 'UPDATE,UPDATE'],
    [`BEGIN; ${RAISE}; COMMIT; BEGIN; COMMIT`, 'BEGIN,UPDATE,COMMIT,BEGIN,COMMIT'],
    ['CALL raise_later()', 'CALL'],
    ['SELECT raise_twice()', 'SELECT'],
    ['INSERT INTO audit DEFAULT VALUES', 'INSERT'],
    [`DO $$ BEGIN ${RAISE}; COMMIT; END $$`, 'DO'],
  ])('%s is warned of', async (request, response) => {
    expect(await verdictOf(request)).toEqual({
      verdict: ['holds', 'compound-request'],
      responses: [response],
    });
  });

  test('a transaction with one statement is explored fully, with its usual responses', async () => {
    expect(await verdictOf(`BEGIN; SET LOCAL jit = off; ${RAISE}; COMMIT`)).toEqual({
      verdict: ['holds'],
      responses: ['BEGIN,SET,UPDATE,COMMIT'],
    });
  });

  test('a function with one statement is not warned of', async () => {
    expect((await verdictOf('SELECT raise_once()')).verdict).toEqual(['holds']);
  });

  test('an error skips the COMMIT and leaves the transaction open', async () => {
    const { responses } = await verdictOf(`BEGIN; ${RAISE} / 0; COMMIT`, 'SELECT', 'ROLLBACK');
    expect(responses).toEqual(['22012', '25P02', 'ROLLBACK']);
  });
});
