// The manual's recipe for checking all pairs of a library's calls, with the command that the page gives.
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { follow, pages, wordsOf, write } from '../../support/pages.ts';
import { missingPostgres } from '../../support/servers.ts';
import { started } from '../../unit/commands/cli/started.ts';
import { type TestPostgres, testPostgres } from '../servers/test-postgres.ts';

const PATH = 'specs/pairs.ts';
const page = pages.get('docs/real-code/testing-against-a-real-database.md') ?? '';
const { files, commands } = follow(page);
const recipe = files.get(PATH) ?? '';
const sweep = wordsOf(commands.find(({ line }) => line.includes('--sweep'))?.line ?? '').slice(3);

/** The pairs of calls that have an outcome in the table of a sweep. */
const pairsIn = (table: string, outcome: string) =>
  table.match(new RegExp(`\\w+ +\\w+(?= +${outcome} )`, 'g'))?.map((pair) => pair.split(/ +/));

describe.skipIf(missingPostgres)('a sweep over all pairs of calls', () => {
  let server: TestPostgres;
  let folder = '';
  beforeAll(async () => {
    folder = mkdtempSync(join('test', '.docs-'));
    server = await testPostgres();
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await server.stop();
  });

  function check(code: string, args: readonly string[]) {
    write(folder, new Map([[PATH, code]]));
    return started(args, 'check', { DATABASE_URL: server.url }, folder);
  }

  test('finds the pair that races, and no other', async () => {
    const { code, out, err } = await check(recipe, sweep);
    expect(code, out + err).toBe(1);
    expect(pairsIn(out, 'violated')).toEqual([
      ['pay', 'discount'],
      ['discount', 'pay'],
    ]);
    expect(pairsIn(out, 'holds')).toHaveLength(7);
  });

  test('has a trace for that pair', async () => {
    const [, options = ''] = /`(--set a=.*?)`/.exec(page) ?? [];
    const { out } = await check(recipe, ['pairs', ...wordsOf(options)]);
    expect(out).toContain('"charged 100" instead of "charged 90"');
  });

  test('passes if the discount is a conditional write', async () => {
    const fixed = recipe.replace(
      "await pool.query('update orders set price = 90 where id = $1', [id]);",
      `const sql = "update orders set price = 90 where id = $1 and state = 'open'";
      if ((await pool.query(sql, [id])).rowCount === 0) return 'too late';`,
    );
    const { code, out, err } = await check(fixed, sweep);
    expect(code, out + err).toBe(0);
    expect(pairsIn(out, 'holds')).toHaveLength(9);
  });
});
