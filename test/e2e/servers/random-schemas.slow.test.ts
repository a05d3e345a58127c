import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import pg from 'pg';
import { afterAll, test as anyTest, beforeAll, expect } from 'vitest';
import { postgres } from '../../../checker/async/servers/server.ts';
import { runs, SEED } from '../../support/samples.ts';
import { missingPostgres } from '../../support/servers.ts';
import { backupFolder } from './backup-folder.ts';
import { ByHand } from './by-hand.ts';
import { dumpOf, load } from './dumps.ts';
import { schemas } from './random-schemas.ts';
import { needsSuperuser, type TestPostgres, testPostgres } from './test-postgres.ts';

const test = anyTest.skipIf(missingPostgres);

let db: TestPostgres;
const folder = backupFolder();
const drawn = fc.sample(schemas, { seed: SEED, numRuns: runs(12) });

beforeAll(async () => {
  db = await testPostgres();
  await db.createOwner();
  await db.sql(
    'app_test',
    `ALTER DATABASE app_test OWNER TO owner; ALTER ROLE owner SET DateStyle = 'SQL, DMY'; ALTER ROLE owner SET extra_float_digits = -3`,
  );
});
afterAll(() => db.stop());

test.each(
  drawn.map((schema, index) => ({
    ...schema,
    role: index % 2 && !needsSuperuser ? 'owner' : 'postgres',
  })),
)(
  'a check by $role leaves the dump of schema %# unchanged',
  async ({ seed, change, isRestorable, role }) => {
    await db.seed(`GRANT ALL ON SCHEMA public TO owner; SET ROLE owner; ${seed}`);
    const before = dumpOf(db.url);
    const url = db.urlOf('app_test', role);
    const client = new pg.Client(url);
    await client.connect();
    const copy = join(folder.path, 'copy.sql');
    const outcome = await ByHand.run({ db: postgres(url) }, async (hand) => {
      copyFileSync(join(folder.path, String(folder.backups()[0])), copy);
      const ann = hand.start('ann', () => client.query(change).then(() => 'done'));
      await hand.step(ann);
      return hand.outcomeOf(ann);
    }).catch(String);
    await client.end();
    expect(outcome).toMatch(isRestorable ? /^done$/ : /The database is unchanged/);
    expect([dumpOf(db.url), folder.backups()]).toEqual([before, []]);
    if (!isRestorable) return;
    // The file must be as good as the restoration, also in a session with other settings.
    await db.sql('app_test', change);
    load(db.url, copy);
    expect(dumpOf(db.url)).toBe(before);
  },
);
