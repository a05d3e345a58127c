import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { type TestPostgres, testPostgres } from '../long/servers/test-postgres.ts';
import { endServers, missingPostgres, missingRedis, redisServer } from '../servers.ts';
import { projectOf, runScript } from './projects.ts';

// The project in sixth/ uses what commit 02cce4f3 added to 0a09183e: real servers, live fakes, schedules, `--from`, guided search, and
// format 6 of `--disk`. That commit wrote its counterexamples/, searches/ and searches.json, and produced every figure below. The tests in
// sixth/test/ belong to the project. The number of executions of a re-executed spec may change, but its verdicts and schedules may not.
const project = projectOf('sixth');

// Each test starts several processes.
vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const jsonIn = (folder: string, file: string) =>
  JSON.parse(readFileSync(join(folder, file), 'utf8'));

/** Runs `check` on one file of specs/, and returns the exit code, the text report, and the fields of the JSON report. */
async function checked(line: string) {
  const { code, out } = await runScript(
    project,
    `check -- specs/${line} --output json=report.json`,
  );
  return { code, out, ...jsonIn(project, 'report.json') };
}

const HOLDS = { code: 0, outcome: 'holds', complete: true };

const holds = (states: number, transitions: number, depth: number) => ({
  ...HOLDS,
  states,
  transitions,
  depth,
});

async function expectReplay(name: string) {
  const { code, out } = await runScript(project, `replay counterexamples/${name}.json`);
  expect(out).toContain('confirmed');
  expect(code).toBe(0);
}

describe.skipIf(missingPostgres ?? missingRedis)('with PostgreSQL and Redis', () => {
  let postgres: TestPostgres;

  beforeAll(async () => {
    postgres = await testPostgres();
    await postgres.seed(readFileSync(join(project, 'schema.sql'), 'utf8'));
    vi.stubEnv('DATABASE_URL', postgres.url);
    vi.stubEnv('REDIS_URL', `redis://127.0.0.1:${(await redisServer()).port}`);
  });

  afterAll(async () => {
    vi.unstubAllEnvs();
    await Promise.all([postgres.stop(), endServers()]);
  });

  test('--all accepts the saved traces, diagrams and results', async () => {
    const { code, out } = await runScript(project, 'check -- --all');
    expect(out).toContain('17 of 17 checks as expected');
    expect(code).toBe(0);
  });

  test.each([
    ['two transactions', 'deposits/unlocked'],
    ['a lost response to COMMIT', 'deposits/lost-connection'],
    ['a crash', 'deposits/crashes'],
    ['lock waits and a deadlock', 'orders/unsorted'],
    ['a shared Redis client', 'visits/reads-first'],
    ['MULTI on a shared Redis client', 'visits/bob-is-counted'],
  ])('the saved schedule with %s replays', (_, name) => expectReplay(name));
});

test.each(['poll/duplicated', 'printer/crashes', 'receipts/claims-late', 'receipts/crashes'])(
  'the saved trace %s replays',
  expectReplay,
);

test('--from continues a saved witness, and never says that the spec holds', async () => {
  const from = 'poll.ts --from counterexamples/poll/two-votes-are-counted.json';
  expect(await checked(from)).toMatchObject({
    code: 3,
    outcome: 'inconclusive',
    states: 4,
    from: { steps: 4, exhausted: true },
  });
  expect(await checked(`${from} --set duplication=1`)).toMatchObject({
    code: 1,
    outcome: 'violated',
  });
});

test('guided search finds the violation of a variant', async () => {
  expect(await checked('dial.ts --variant to-zero --strategy guided --seed 1')).toMatchObject({
    code: 1,
    outcome: 'violated',
  });
});

test.each([
  ['dial-finished', 'dial.ts', holds(100, 198, 8)],
  ['dial-unfinished', 'dial.ts --set positions=1009', holds(1008, 2014, 12)],
  ['poll-finished', 'poll.ts', holds(16, 38, 6)],
  ['poll-unfinished', 'poll.ts --set voters=5,loss=3 --symmetry off', holds(636, 2775, 10)],
  ['printer-unfinished', 'printer.ts', HOLDS],
])('the search in %s resumes or restarts, and says so', async (folder, line, result) => {
  const report = await checked(`${line} --disk searches/${folder}`);
  expect(report).toMatchObject(result);
  expect(report.out).toMatch(/restored|resumed|restarted|from scratch|anew/i);
});

test('--keep accepts the saved file, and the larger searches have the same results', async () => {
  expect(await checked('poll.ts --for 2m --keep searches.json')).toMatchObject({
    ...holds(16, 38, 6),
    beyond: { violation: null, scopes: [{ settings: [{ setting: 'voters', own: 3, to: 5 }] }] },
  });
  const kept = (folder: string) =>
    jsonIn(folder, 'searches.json').searches.map(
      ({ seconds, ...search }: { seconds: number }) => search,
    );
  expect(kept(project)).toEqual(kept('test/compatibility/sixth'));
});
