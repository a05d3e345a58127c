/** The rarer ways in which a check is cut short. Each needs a process of its own. */

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { postgres } from '../../../checker/async/servers/server.ts';
import { missingPostgres, missingRedis } from '../../support/servers.ts';
import { backupFolder } from './backup-folder.ts';
import { refusalOf } from './by-hand.ts';
import { DAMAGED, runPrinted, SLEEP, seededPostgres, seededRedis } from './killed-checks.ts';

const folder = backupFolder();

describe.skipIf(missingPostgres)('with PostgreSQL', () => {
  const server = seededPostgres();
  const { dump, nextCheck, start } = server;
  const SLOW_WRITE = `UPDATE notes SET id = 9 FROM (${SLEEP}) sleep`;

  test('a backup stays while a statement may still commit, concerns only its database, and can be discarded', async () => {
    const { db } = server;
    await (await start('backup', SLOW_WRITE)).killWithWatchdog();
    expect(await nextCheck()).toContain('connections that Holds cannot control');
    const [name = ''] = folder.backups();
    const unrecorded = 'holds-backup-app_test-0123456789ab.sql';
    copyFileSync(join(folder.path, name), join(folder.path, unrecorded));
    await server.endSleepers();
    await db.sql('app_test', `SELECT nextval('notes_id_seq')`);
    await db.sql('postgres', 'CREATE DATABASE "app-test"');
    expect(await nextCheck(db.urlOf('app-test'))).toBe('accepted');
    expect(await refusalOf({ db: postgres(db.url, { reset: () => {} }) })).toContain(DAMAGED);
    runPrinted(await nextCheck(db.url.replace('127.0.0.1', 'localhost')), 'rm');
    expect([await nextCheck(), folder.backups()]).toEqual(['accepted', [unrecorded]]);
  });

  test.each([
    ['connected', SLOW_WRITE],
    ['reset', `${SLEEP}, * FROM notes`],
  ])('the watchdog ends the slow statement of the check, and no other (%s)', async (mode, sql) => {
    const before = dump();
    const check = await start(mode, sql);
    await server.startBystander();
    expect(await check.signal('SIGKILL')).toBe('');
    expect([dump(), folder.backups(), await server.countSleepers()]).toEqual([before, [], 1]);
  });

  test('the watchdog reports the marks that remain', async () => {
    const check = await start('reset', SLEEP);
    await server.db.sql(
      'app_test',
      `CREATE FUNCTION refuse() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE data_exception; END';
      CREATE EVENT TRIGGER refuse ON ddl_command_start WHEN TAG IN ('ALTER TABLE') EXECUTE FUNCTION refuse();
      ALTER EVENT TRIGGER refuse ENABLE ALWAYS`,
    );
    expect(await check.signal('SIGINT')).toContain('could not give all definitions');
    expect(dump()).toContain('holds.transaction_offset');
  });
});

describe.skipIf(missingRedis)('with Redis', () => {
  const { command, killAfter, nextCheck } = seededRedis();

  test('lost keys keep checks from starting until the printed command has restored them', async () => {
    const before = command('DEBUG DIGEST');
    await killAfter('FLUSHDB');
    const message = await nextCheck();
    expect([message, command('DBSIZE')]).toEqual([expect.stringContaining(DAMAGED), '0']);
    expect(message).not.toContain('hush');
    expect(await nextCheck(4)).not.toContain(DAMAGED);
    runPrinted(message, 'redis-cli');
    expect([await nextCheck(), folder.backups()]).toEqual(['accepted', []]);
    expect(command('DEBUG DIGEST')).toBe(before);
  });

  test('a lifetime that has stayed virtual counts as damage', async () => {
    command('EXPIRE seed 3600');
    await killAfter();
    runPrinted(await nextCheck(), 'redis-cli');
    expect([await nextCheck(), folder.backups()]).toEqual(['accepted', []]);
    expect(Number(command('TTL seed'))).toBeLessThanOrEqual(3600);
  });
});
