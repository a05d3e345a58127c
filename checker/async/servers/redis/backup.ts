/** The backup files of a real Redis database, and the checksum by which a later check compares them with the keys. */

import { BackupFiles, shellWords } from '../backup-file.ts';
import { detailsOf } from '../server-data.ts';
import type { Endpoint } from '../url.ts';
import type { RedisClient } from './client.ts';
import { MARKER_KEY } from './keys.ts';
import { readKeys } from './read-keys.ts';
import { stringOf } from './resp.ts';
import type { VirtualTtls } from './virtual-ttls.ts';

/** With `--askpass`, redis-cli would read the password from the file. */
export function backupFilesOf(endpoint: Endpoint): BackupFiles {
  const { connectOptions: to, user, password } = endpoint;
  const server = 'path' in to ? ['-s', to.path] : ['-h', to.host, '-p', String(to.port)];
  const name = user !== undefined && password !== undefined ? ['--user', user] : [];
  return new BackupFiles(endpoint, {
    extension: 'resp',
    command: `${shellWords('redis-cli', ...server, ...name)} --pipe <`,
    login: password === undefined ? '' : 'set REDISCLI_AUTH to the password and ',
  });
}

/**
 * `DUMP` would not do, because the order in a set or a hash changes when it is restored. The remaining lifetimes change too, so only the
 * number of virtual ones counts, which would never end.
 */
export async function readChecksum(client: RedisClient, ttls: VirtualTtls): Promise<string> {
  const keys = await readKeys(client);
  const details = Object.keys(keys).map((key) => detailsOf(keys).keys?.get(key));
  const marks = stringOf(await client.call(['EXISTS', MARKER_KEY]));
  const virtual = (await ttls.all()).filter((time) => time >= 0);
  return JSON.stringify([keys, details, marks, virtual.length]);
}
