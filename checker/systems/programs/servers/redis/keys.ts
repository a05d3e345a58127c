/** Saves, restores and ages the keys of a database. */

import type { RedisClient } from './client.ts';
import { type Command, itemsOf } from './resp.ts';

/** A database that is not empty must have this key. Properties do not see it. */
export const MARK = 'holds:test';

export const forEachKey = (body: string) =>
  `local all = {} for _, key in ipairs(redis.call('KEYS', '*')) do ${body} end return all`;

const DUMP = forEachKey(
  `all[#all + 1] = { key, math.max(0, redis.call('PTTL', key)), redis.call('DUMP', key) }`,
);

const AGE = forEachKey(`local left = redis.call('PTTL', key)
  if left >= 0 then redis.call('PEXPIRE', key, ('%d'):format(left - ARGV[1])) end`);

/** Returns the transaction that restores the present keys, with the time to live that they have now. */
export async function backUp(client: RedisClient): Promise<readonly Command[]> {
  const dumps = itemsOf(await client.call(['EVAL', DUMP, '0']));
  const restores = dumps.map((dump) => [
    'RESTORE',
    ...itemsOf(dump).filter((part) => Buffer.isBuffer(part)),
  ]);
  return [['MULTI'], ['FLUSHDB'], ...restores, ['EXEC']];
}

export async function ageKeys(client: RedisClient, milliseconds: number): Promise<void> {
  await client.call(['EVAL', AGE, '0', String(Math.ceil(milliseconds))]);
}
