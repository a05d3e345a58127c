/** A check that is cut short during a slow statement, or is killed together with its watchdog. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { missingPostgres } from '../../support/servers.ts';
import { backupFolder } from './backup-folder.ts';
import { DAMAGED, runPrinted, SLEEP, seededPostgres } from './killed-checks.ts';

const folder = backupFolder();

describe.skipIf(missingPostgres)('with PostgreSQL', () => {
  const server = seededPostgres();
  const { dump, nextCheck, start } = server;

  test('lost rows keep checks from starting until the printed command has restored them', async () => {
    const before = dump();
    vi.stubEnv('TMPDIR', join(folder.path, "ann's $files"));
    mkdirSync(join(folder.path, "ann's $files"));
    await (await start('backup', 'DELETE FROM notes', SLEEP)).killWithWatchdog();
    const damaged = dump();
    const message = await nextCheck();
    expect([message, dump()]).toEqual([expect.stringContaining(DAMAGED), damaged]);
    expect(message).not.toContain('hush');
    await server.endSleepers();
    runPrinted(message, 'psql');
    expect(await nextCheck(`${server.db.url}?options=-c%20TimeZone%3DAsia/Tokyo`)).toBe('accepted');
    expect(dump()).toBe(before);
    expect(() => runPrinted(message, 'rm')).toThrow('No such file');
  });

  test('Ctrl-C ends the slow statement of the check, and no other', async () => {
    const before = dump();
    const check = await start('backup', 'DELETE FROM notes WHERE id = 1', `${SLEEP}, * FROM notes`);
    await server.startBystander();
    expect(await check.signal('SIGINT')).not.toContain('could not');
    expect([dump(), folder.backups(), await server.countSleepers()]).toEqual([before, [], 1]);
  });
});
