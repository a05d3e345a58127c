import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { type TestPostgres, testPostgres } from '../long/servers/test-postgres.ts';
import { endServers, missingPostgres, missingRedis, redisServer } from '../servers.ts';
import { checkFile, jsonIn, projectOf, runScript } from './projects.ts';

// The project in eleventh/ uses `close`, `overtake`, `capacity`, arrays in a state-machine model, and `loss` on real servers. Commit
// 935d9349 wrote its counterexamples/ and searches/, and produced every figure below.
const project = projectOf('eleventh');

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

  test('--all accepts the saved traces, diagrams, results and guarantees', async () => {
    const { code, out } = await runScript(
      project,
      'check --all --strict --output json=report.json',
    );
    expect(out).toContain('12 of 12 checks as expected');
    expect(jsonIn(project, 'report.json').guarantees).toEqual([]);
    expect(code).toBe(0);
  });

  test.each([
    'credits/ann-sees-the-credit',
    'credits/increments',
    'payments/gives-up',
    'payments/new-key',
  ])('the saved schedule %s replays', expectReplay);
});

test.each([
  'reconnect/all-writes-are-applied',
  'reconnect/broken-connection',
  'reconnect/full-channel',
  'reconnect/overtaken',
  'tickets/never-compares',
  'tickets/seeded',
])('the saved trace %s replays', expectReplay);

test.each([
  ['tickets-finished', '--set buyers=3', 71],
  ['tickets-unfinished', '', 7077],
])('the search in %s resumes or restarts, and says so', async (folder, options, states) => {
  const report = await checkFile(project, `tickets.ts ${options} --disk searches/${folder}`);
  expect(report).toMatchObject({ code: 0, outcome: 'holds', complete: true, states });
  expect(report.out).toMatch(/restored|resumed|restarted|from scratch/i);
});
