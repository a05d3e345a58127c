// How the trace of a violation on a real server shows its cause.
import { readFileSync } from 'node:fs';
import connect from 'postgres';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { serializable } from '../../../checker/index.ts';
import { traceToDiagram } from '../../../checker/output/render/trace-diagram.ts';
import { traceFromJson, traceToJson } from '../../../checker/output/render/trace-json.ts';
import { traceToText } from '../../../checker/output/render/trace-text.ts';
import { missingPostgres, missingRedis } from '../../support/servers.ts';
import {
  add,
  added,
  checkSituation,
  each,
  type Setup,
  type Situation,
  startServers,
  transfer,
} from './setup.ts';

const FILE = 'test/e2e/reexecution/explanation.nightly.test.ts';
const source = readFileSync(FILE, 'utf8').split('\n');

/** The trace, and its text with the label at the end of each source line in place of that line's number. */
async function counterexampleOf(situation: Situation) {
  const { counterexample } = await checkSituation(situation);
  if (counterexample === undefined) throw new Error('There is no violation.');
  const text = counterexample.text.replaceAll(
    new RegExp(`${FILE}:(\\d+)`, 'g'),
    (_, line) => source[line - 1]?.split('// ')[1] ?? 'a line without a label',
  );
  return { trace: counterexample.trace, text };
}

const isMissing = missingPostgres ?? missingRedis;
const withServers = test.skipIf(isMissing);
let setup: Setup;
beforeAll(async () => {
  if (!isMissing) setup = await startServers();
});
afterAll(() => setup?.stop());
beforeEach(() => setup.seed().then(() => {}));

withServers('marks a lost update among 22 statements, and folds the others', async () => {
  const { rows, transaction } = setup;
  async function deposit(name: string) {
    for (const id of [1, 2, 3]) await rows('SELECT done FROM jobs WHERE id = $1', id);
    await transaction(async (query) => {
      const [account] = await query('SELECT * FROM accounts WHERE id = 1'); // the read
      await query('SELECT 1'); // the next line
      await query('INSERT INTO events (key) VALUES ($1)', name);
      await query('UPDATE accounts SET balance = $1 WHERE id = 1', account?.['balance'] + 1); // the write
      await query('SELECT 2');
    });
    await rows('SELECT 3');
  }
  const tasks = each('ann bob', deposit);
  const { trace, text } = await counterexampleOf({
    world: { db: setup.db },
    tasks,
    end: added(2),
  });
  expect(text).toMatchInlineSnapshot(`
    "situation: 22 steps

          ann  … steps 1–4
    *  5  ann  SELECT * FROM accounts WHERE id = 1 → (id 1, balance 100)
               ^ reads db.accounts, which bob writes in step 13; bob runs next (the read)
          bob  … steps 6–9
    * 10  bob  SELECT * FROM accounts WHERE id = 1 → (id 1, balance 100)
               ^ reads db.accounts too (the read)
          bob  … steps 11–12
    * 13  bob  UPDATE accounts SET balance = 101 WHERE id = 1 → 1 row
               ^ writes db.accounts, which ann reads in step 5 (the write)
          bob  … steps 14–16: db.accounts[1].balance 100 → 101 (step 15)
    * 17  ann  SELECT 1 → (1)
               ^ ann continues after step 5 (the next line)
          ann  … step 18: INSERT INTO events (key) VALUES ('ann') → 1 row
    * 19  ann  UPDATE accounts SET balance = 101 WHERE id = 1 → 1 row
               ^ writes db.accounts after reading it in step 5 (the write)
          ann  … steps 20–22

          To see every step, replay the trace or check with --details.

    Violated: all is well
      the condition is false after db.accounts[1].balance 100 → 101
    "
  `);
  expect(traceToText(trace, { isWhole: true }).match(/^[* ] +\d+ {2}/gm)).toHaveLength(22);
  expect(traceFromJson(traceToJson(trace))).toEqual(trace);
  const bottoms = traceToDiagram(trace).boxes.map(({ centre, height }) => centre.y + height / 2);
  // A screen of 768 pixels has 576 points, and the picture has a margin of 22.
  expect(Math.max(...bottoms)).toBeLessThan(576 - 22);
});

withServers('marks a stale read that comes before the preempted statement', async () => {
  const { rows } = setup;
  async function claim(name: string) {
    const [{ count } = {}] = await rows('SELECT count(*) FROM jobs'); // the check
    await rows('INSERT INTO events (key) VALUES ($1)', name);
    if (count < 3) await rows('INSERT INTO jobs DEFAULT VALUES'); // the insert
  }
  const { trace } = await counterexampleOf({
    world: { db: setup.db },
    tasks: each('ann bob', claim),
    end: ({ db }) => db.jobs.length === 3,
  });
  expect(trace.steps.map(({ mark }) => mark)).toMatchInlineSnapshot(`
    [
      "reads db.jobs, which bob writes in step 5",
      "bob runs next",
      "reads db.jobs too",
      undefined,
      "writes db.jobs, which ann reads in step 1",
      "ann continues after step 2",
      "writes db.jobs after reading it in step 1",
    ]
  `);
});

withServers('marks a read from a snapshot that was taken before the switch', async () => {
  const leave = (_: string, at: number) =>
    setup.transaction(async (query) => {
      await query('SET TRANSACTION ISOLATION LEVEL REPEATABLE READ');
      await query('SELECT count(*) FROM events');
      const open = await query('SELECT id FROM jobs WHERE done = 0');
      if (open.length > 1) await query('UPDATE jobs SET done = 1 WHERE id = $1', at + 1);
    });
  const { text } = await counterexampleOf({
    world: { db: setup.db },
    tasks: each('ann bob', leave),
    end: ({ db }) => db.jobs.some(({ done }) => done === 0),
  });
  expect(text.match(/\^ \w+ db.jobs.*?(?= \()/g)).toEqual([
    '^ reads db.jobs too',
    '^ writes db.jobs, which ann reads in step 10',
    '^ reads db.jobs, which bob writes in step 8',
    '^ writes db.jobs after reading it in step 10',
  ]);
});

withServers('prefers conflicts in the tables that the property reads', async () => {
  const leave = (_: string, at: number) =>
    setup.transaction(async (query) => {
      await query('SET TRANSACTION ISOLATION LEVEL REPEATABLE READ');
      await query('SELECT balance FROM accounts WHERE id = $1', at + 1);
      await query('SELECT id FROM accounts');
      const open = await query('SELECT id FROM jobs WHERE done = 0');
      if (open.length > 1) await query('UPDATE jobs SET done = 1 WHERE id = $1', at + 1);
      await query('UPDATE accounts SET balance = 0 WHERE id = $1', at + 1);
    });
  const { text } = await counterexampleOf({
    world: { db: setup.db },
    tasks: each('ann bob', leave),
    end: ({ db }) => db.jobs.some(({ done }) => done === 0),
  });
  expect(text).toContain('^ reads db.jobs, which bob writes');
  expect(text).not.toContain('^ writes db.accounts');
});

withServers('has parameters, columns and lines with postgres.js', async () => {
  await setup.rows(
    'ALTER TABLE accounts ADD a text, ADD b text, ADD c text, ADD points int DEFAULT 5',
  );
  const sql = connect(setup.database.url, { max: 2 });
  const read = () => sql`select * from accounts where id = ${1}`;
  await Promise.all([read(), read()]);
  async function award() {
    const [account] = await read(); // the read
    const points = account?.['points'] + 1;
    await sql.unsafe('update accounts set points = $1 where id = $2', [points, 1]); // the write
  }
  const { text } = await counterexampleOf({
    world: { db: setup.db },
    tasks: each('ann bob', award),
    end: ({ db }) => JSON.stringify(db.accounts).includes('"points":7'),
  }).finally(() => sql.end());
  expect(text).toMatchInlineSnapshot(`
    "situation: 6 steps

    *  1  ann  select * from accounts where id = 1 → (id 1, balance 100, a null, points 5, …)
               ^ reads db.accounts, which bob writes in step 4 (the read)
    *  2  ann  update accounts set points = 6 where id = 1 → 1 row, not yet committed
               ^ uses the table that step 4 waits for; bob runs next (the write)
    *  3  bob  select * from accounts where id = 1 → (id 1, balance 100, a null, points 5, …)
               ^ reads db.accounts while ann is preempted (the read)
    *  4  bob  update accounts set points = 6 where id = 1 → waits for ann
               ^ waits for a lock; ann runs next (the write)
    *  5  ann  the write is committed, returns, so the waiting statement of bob takes effect too
               db.accounts[1].points 5 → 6
               ^ ann continues after step 2
    *  6  bob  resumes → 1 row, returns
               ^ bob continues after step 4 (the write)

    Violated: all is well
      the condition is false after db.accounts[1].points 5 → 6
    "
  `);
});

withServers('marks the waits of a deadlock, and its victim', async () => {
  const { trace } = await counterexampleOf({
    world: { db: setup.db },
    tasks: {
      ann: () => setup.transaction(transfer(1, 2)),
      bob: () => setup.transaction(transfer(2, 1)),
    },
    end: added(0),
  });
  expect(trace.steps.map(({ mark }) => mark)).toMatchInlineSnapshot(`
    [
      undefined,
      "uses the table that step 5 waits for; bob runs next",
      undefined,
      "uses the table that step 6 waits for",
      "waits for a lock; ann runs next",
      "waits for a lock",
      "fails",
      "ends with an error",
      undefined,
      undefined,
    ]
  `);
});

withServers('marks the commands on a key that both tasks write', async () => {
  async function count(_: string, at: 0 | 1 | 2) {
    const visits = Number(await setup.io[at].get('visits')); // the read
    await setup.io[at].set('visits', visits + at + 1); // the write
  }
  const { text } = await counterexampleOf({
    world: { cache: setup.cache },
    tasks: each('ann bob', count),
    end: ({ cache }) => cache['visits'] === '3',
  });
  expect(text).toMatchInlineSnapshot(`
    "situation: 4 steps

    *  1  ann  GET visits → null
               ^ bob runs next (the read)
    *  2  bob  GET visits → null
               ^ reads the same while ann is preempted (the read)
    *  3  bob  SET visits 2 → OK, returns: cache.visits none → "2"
               ^ bob changes cache.visits in step 3, and ann in step 4 (the write)
    *  4  ann  SET visits 1 → OK, returns: cache.visits "2" → "1"
               ^ ann changes cache.visits in step 4, and bob in step 3 (the write)

    Violated: all is well
      the condition is false with cache {visits "1"}
    "
  `);
});

withServers('names the column in which a wide row differs from a serial outcome', async () => {
  await setup.rows('ALTER TABLE accounts ADD a text, ADD b text, ADD c text');
  const { text } = await counterexampleOf({
    world: { db: setup.db },
    tasks: each('ann bob', () => add(setup.rows)),
    properties: [serializable()],
  });
  expect(text).toContain('db.accounts.balance has 101 instead of 102');
});

withServers('a row that is inserted twice is called an extra row', async () => {
  const { rows, db } = setup;
  const tasks = each('ann bob', async () => {
    if ((await rows("SELECT FROM events WHERE note = 'x'")).length === 0)
      await rows("INSERT INTO events (note) VALUES ('x')");
  });
  const { text } = await counterexampleOf({ world: { db }, tasks, properties: [serializable()] });
  expect(text).toContain(
    'db.events has an extra row: [{at "*", id "*", key none, note x}]. "*" stands for generated values',
  );
});

withServers('does not show the rows of a locked table as deleted', async () => {
  const { text } = await counterexampleOf({
    world: { db: setup.db },
    tasks: { ann: () => setup.transaction((query) => query('LOCK accounts')) },
    end: () => false,
  });
  expect(text).toContain('LOCK accounts');
  expect(text).not.toContain('db.accounts');
});
