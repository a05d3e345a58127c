/** A schedule beside PostgreSQL is replayed from its place in the calendar, and its date changes no committed file. */

import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, postgres, spec } from '../../../checker/index.ts';
import { missingPostgres } from '../../support/servers.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';
import { DAY, dateOf, HOUR, NO_WAITS, SERVED, serving } from './dated-specs.ts';
import { type TestPostgres, testPostgres } from './test-postgres.ts';

const withPostgres = test.skipIf(missingPostgres);

let db: TestPostgres;
let pool: pg.Pool;

beforeAll(async () => {
  if (missingPostgres) return;
  db = await testPostgres();
  await db.seed(`CREATE TABLE sessions AS SELECT now() + interval '1 hour' AS expires_at;
    CREATE TABLE visits (at timestamptz DEFAULT now())`);
  postgres(db.url);
  pool = new pg.Pool({ connectionString: db.url });
});
afterAll(async () => {
  if (missingPostgres) return;
  await pool.end();
  await db.stop();
});

const isTrue = async (condition: string): Promise<boolean> =>
  (await pool.query(`SELECT ${condition} AS value`)).rows[0].value;
const servingIf = (condition: string) => serving(postgres(db.url), () => isTrue(condition));

/** A condition that is false whenever the time has the same digits as `time` in this format. */
const unlike = (time: number, format: string) =>
  `to_char(now() AT TIME ZONE 'UTC', '${format}') <> to_char('${new Date(time).toISOString()}'::timestamp, '${format}')`;

withPostgres('only a schedule that has read the clock has a date', async () => {
  const start = Date.now();
  const dated = (await check(servingIf('now() IS NULL'))).counterexample?.trace;
  expect(dated?.format).toBe('holds-trace/4');
  expect(Date.parse(dated?.schedule?.at(-1)?.slice(5) ?? '')).toBeGreaterThanOrEqual(start);
  const { counterexample } = await check(servingIf('false'));
  expect(counterexample?.trace).toMatchObject({
    format: 'holds-trace/2',
    schedule: ['ann', 'ann'],
  });
});

withPostgres.each([
  ['a minute of a weekday', 'Dy HH24:MI', 3 * DAY + HOUR],
  ['a day of the year', 'MM-DD', 100 * DAY],
])('a bug in %s is replayed at another time', async (_, format, age) => {
  const saved = Math.floor((Date.now() - age) / HOUR) * HOUR;
  const desk = servingIf(unlike(saved, format));
  expect((await check(desk, { schedule: ['ann', 'ann'] })).verdict).toBe('HOLDS');
  const { counterexample } = await check(desk, { schedule: ['ann', 'ann', dateOf(saved)] });
  expect(counterexample?.property).toBe(SERVED);
});

withPostgres('a late start lasts from the saved date', async () => {
  const saved = Math.floor(Date.now() / HOUR - 5) * HOUR;
  const desk = servingIf(unlike(saved + 2 * HOUR, 'HH24'));
  const schedule = [`wait:until-${2 * HOUR}`, 'ann', 'ann', dateOf(saved)];
  const { counterexample } = await check(desk, { schedule, set: { lateStart: 1 } });
  expect(counterexample?.trace.schedule?.[0]).toBe(schedule[0]);
});

const VALID = '(SELECT expires_at > now() FROM sessions)';
const schedule = ['ann', 'ann', dateOf(Date.now() - 100 * DAY - 5 * HOUR)];

withPostgres.each([
  ['a bug that needs fresh data is still found', `NOT ${VALID}`, 'VIOLATED'],
  ['data that would be too old at that date raises no false alarm', VALID, 'HOLDS'],
])('%s', async (_, condition, verdict) => {
  expect((await check(servingIf(condition), { schedule })).verdict).toBe(verdict);
});

withPostgres('a pass says so if a real clock keeps it from that date', async () => {
  const { verdict, reexecution } = await check(servingIf(`timeofday() <> ''`), { schedule });
  expect(verdict).toBe('HOLDS');
  expect(reexecution?.caveats.join()).toContain('was not run from its saved date');
});

const TRACE = 'counterexamples/visit/closed.json';

/** Returns a function that runs a command, which must succeed, on a spec whose variant is violated unless `isOpen`. */
function projectWith(isOpen: () => Promise<boolean>, files: Map<string, string>) {
  const ann = async (_: unknown, { closes }: { closes: boolean }) => {
    await pool.query('INSERT INTO visits DEFAULT VALUES');
    return !closes || isOpen();
  };
  const world = { db: postgres(db.url) };
  const visit = spec(
    inEveryOrder({ name: 'visit', parameters: { closes: false }, world, tasks: { ann } }),
    {
      about: 'a visit that is stamped',
      faults: NO_WAITS,
      properties: [atEnd(SERVED, ({ ann }) => ann.result === true)],
      variants: { closed: { set: { closes: true, lateStart: 1 }, violates: SERVED } },
    },
  );
  return async (line: string) => {
    const { code, out, err } = await run(line.split(' '), [visit], { files });
    expect(code, out + err).toBe(0);
    return out;
  };
}

withPostgres('committed files stay as they are, until the steps change', async () => {
  const files = new Map<string, string>();
  let condition = 'now() IS NULL';
  const command = projectWith(() => isTrue(condition), files);
  await command('check --all --update');
  const committed = new Map(files);
  expect(committed.get(TRACE)).toContain('"date:');
  await command('check --all --update');
  expect(files).toEqual(committed);
  expect(await command('check --all')).not.toContain('--update');
  condition = 'now() > now()';
  await command('check --all --update');
  expect(files.get(TRACE)).toContain(condition);
});

withPostgres('they also stay if the bug needs no wait at the present hour', async () => {
  const files = new Map<string, string>();
  let closed = Date.now() + 2 * HOUR;
  const command = projectWith(async () => {
    const { rows } = await pool.query('SELECT now()');
    return rows[0].now.getUTCHours() !== new Date(closed).getUTCHours();
  }, files);
  await command('check --all --update');
  const text = files.get(TRACE) ?? '';
  expect(text).toContain('"wait:until-');
  // It is as if two hours had passed.
  closed -= 2 * HOUR;
  files.set(
    TRACE,
    text.replace(/date:([^"]+)/, (_, date) => dateOf(Date.parse(date) - 2 * HOUR)),
  );
  const committed = new Map(files);
  await command('check --all');
  await command('check --all --update');
  expect(files).toEqual(committed);
});
