// Holds reads and restores only the tables that have changed, so it must notice every way to change one.
import { execFileSync } from 'node:child_process';
import pg from 'pg';
import { afterAll, test as anyTest, beforeAll, beforeEach, expect } from 'vitest';
import { detailsOf } from '../../../checker/async/servers/server-data.ts';
import { postgres, serializable } from '../../../checker/index.ts';
import { missingPostgres, postgresProgram } from '../../support/servers.ts';
import { ByHand } from '../servers/by-hand.ts';
import { dumpOf } from '../servers/dumps.ts';
import { type TestPostgres, testPostgres } from '../servers/test-postgres.ts';
import { checkSituation, each } from './setup.ts';

const test = anyTest.skipIf(missingPostgres);

const SCHEMA = `
  CREATE TABLE owners (id int PRIMARY KEY); INSERT INTO owners VALUES (1), (2);
  CREATE TABLE notes (owner int REFERENCES owners ON DELETE CASCADE, n int); INSERT INTO notes VALUES (1, 10), (2, 20);
  CREATE TABLE drafts () INHERITS (notes);
  CREATE VIEW memos AS SELECT owner FROM notes;
  CREATE TABLE bell (n int);
  CREATE FUNCTION bump() RETURNS void LANGUAGE sql AS 'UPDATE notes SET n = n + 1';
  CREATE FUNCTION ring() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM bump(); RETURN NULL; END';
  CREATE TRIGGER ring BEFORE INSERT ON bell FOR EACH ROW EXECUTE FUNCTION ring()`;

let database: TestPostgres;
let pool: pg.Pool;

beforeAll(async () => {
  database = await testPostgres();
  pool = new pg.Pool({ connectionString: database.url });
});
beforeEach(() => database.seed(SCHEMA));
afterAll(() => pool.end().then(database.stop));

const read = async ({ servers }: ByHand) => Object((await servers.readData())['db']);
const numbersIn = async (hand: ByHand) => (await read(hand)).notes.map(({ n }: { n: number }) => n);

test.each([
  ['a trigger', 'INSERT INTO bell VALUES (1)', [11, 21]],
  ['a function', 'SELECT bump()', [11, 21]],
  ['a cascade', 'DELETE FROM owners WHERE id = 2', [10]],
  ['a view', 'DELETE FROM memos WHERE owner = 1', [20]],
  ['a child table', 'INSERT INTO drafts VALUES (3, 30)', [10, 20, 30]],
  ['TRUNCATE', 'TRUNCATE owners CASCADE', []],
  ['as many new rows', 'TRUNCATE notes; INSERT INTO notes VALUES (1, 1), (2, 2)', [1, 2]],
  ['a rewrite', 'ALTER TABLE notes ALTER n TYPE int USING -n', [-10, -20]],
])('a change by %s is seen and undone, also in the next execution', async (_, sql, numbers) => {
  const before = dumpOf(database.url);
  await ByHand.run({ db: postgres(database.url) }, async (hand) => {
    for (const _ of [1, 2]) {
      expect(await numbersIn(hand)).toEqual([10, 20]);
      await hand.step(hand.start('ann', () => pool.query(sql)));
      expect(await numbersIn(hand)).toEqual(numbers);
      await hand.servers.restore();
      hand.servers.hold();
    }
  });
  expect(dumpOf(database.url)).toBe(before);
});

test('changes by another program are seen and undone', async () => {
  await ByHand.run({ db: postgres(database.url) }, async (hand) => {
    expect(await numbersIn(hand)).toEqual([10, 20]);
    for (const n of [21, 22]) {
      execFileSync(postgresProgram('psql'), [
        database.url,
        '-c',
        `UPDATE notes SET n = ${n} WHERE owner = 2`,
      ]);
      expect(await numbersIn(hand)).toEqual([10, n]);
    }
    await hand.servers.restore();
    expect(await numbersIn(hand)).toEqual([10, 20]);
  });
});

test('an untouched table is parsed once, but a property that changes its rows affects no other state', async () => {
  await ByHand.run({ db: postgres(database.url) }, async (hand) => {
    const first = await read(hand);
    first.notes.pop();
    await hand.step(hand.start('ann', () => pool.query('INSERT INTO owners VALUES (3)')));
    await hand.servers.restore();
    const second = await read(hand);
    expect([first.notes.length, second.notes.length]).toEqual([1, 2]);
    expect(detailsOf(second).exact?.['notes']).toBe(detailsOf(first).exact?.['notes']);
  });
});

test('a table that only a race changes is compared', async () => {
  const checkWith = (ignore: readonly string[]) =>
    checkSituation({
      world: { db: postgres(database.url) },
      tasks: each('ann bob', async () => {
        if ((await pool.query('SELECT FROM owners WHERE id = 3')).rowCount === 1) return;
        const { rowCount } = await pool.query(
          'INSERT INTO owners VALUES (3) ON CONFLICT DO NOTHING',
        );
        if (rowCount === 0) await pool.query('UPDATE notes SET n = 11 WHERE owner = 1');
      }),
      properties: [serializable({ ignore })],
      set: { preemptions: 1 },
    });
  expect((await checkWith([])).counterexample?.text).toContain(
    'db.notes has [{n 11, owner 1}] instead of [{n 10, owner 1}]',
  );
  expect((await checkWith(['db.notes.n'])).outcome).toBe('holds');
});
