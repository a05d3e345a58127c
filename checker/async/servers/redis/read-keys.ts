/**
 * Reads the keys of a real Redis database as plain data, which is the state that properties see. Traces also get hidden metadata: each
 * key's type, and its exact contents if the plain value is incomplete. The key that marks a test database is omitted.
 */

import { decodeEscaping } from '../../tasks/values/bytes.ts';
import { type KeyDetails, type Keys, withDetails } from '../server-data.ts';
import type { RedisClient } from './client.ts';
import { forEachKey, MARKER_KEY } from './keys.ts';
import { itemsOf, stringOf, type Value } from './resp.ts';

/** The type of a module is read as the bytes of its DUMP. */
const READ = forEachKey(`local kind, groups = redis.call('TYPE', key).ok, {}
  local read = ({ string = { 'GET', key }, hash = { 'HGETALL', key }, list = { 'LRANGE', key, 0, -1 }, set = { 'SMEMBERS', key },
    zset = { 'ZRANGE', key, 0, -1, 'WITHSCORES' }, stream = { 'XRANGE', key, '-', '+' } })[kind] or { 'DUMP', key }
  for at, group in ipairs(kind == 'stream' and redis.call('XINFO', 'GROUPS', key) or {}) do
    groups[at] = { group[2], group[8], redis.call('XPENDING', key, group[2], '-', '+', group[6]) } end
  if key ~= '${MARKER_KEY}' then all[#all + 1] = { key, kind, redis.call('PTTL', key), redis.call(unpack(read)), groups } end`);

/** Different bytes give different strings: a byte that is not UTF-8 becomes U+FFFD and its two hexadecimal digits. */
const decodeLosslessly = (value: Value | undefined): string =>
  Buffer.isBuffer(value)
    ? decodeEscaping(value, (byte) => `\ufffd${byte.toString(16)}`)
    : stringOf(value);

const sortedObject = <Item>(entries: readonly (readonly [string, Item])[]) =>
  Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));

const pairsOf = (value: Value | undefined) =>
  itemsOf(value).flatMap((item, index, all) =>
    index % 2 === 0 ? [[decodeLosslessly(item), decodeLosslessly(all[index + 1])] as const] : [],
  );

const rowsOf = (value: Value | undefined) => itemsOf(value).map(itemsOf);

interface Contents {
  readonly plain: Keys[string];
  readonly details?: Partial<KeyDetails>;
  readonly exact?: readonly object[];
}

function streamOf(value: Value | undefined, groupRows: Value | undefined): Contents {
  const entries = rowsOf(value).map(([id, fields]) => ({
    id: decodeLosslessly(id),
    fields: sortedObject(pairsOf(fields)),
  }));
  const groups = rowsOf(groupRows).map(([group, lastDelivered, pending]) => ({
    group: decodeLosslessly(group),
    lastDelivered: decodeLosslessly(lastDelivered),
    pending: rowsOf(pending).map(([id, consumer]) => ({
      id: decodeLosslessly(id),
      consumer: decodeLosslessly(consumer),
    })),
  }));
  // Rows are compared in any order and without generated ids, so only the position keeps the order of a stream.
  const exact = [...entries.map((entry, position) => ({ position, ...entry })), ...groups];
  return { plain: entries.map(({ id }) => id), details: { entries, groups }, exact };
}

function contentsOf(type: string, value: Value | undefined, groups: Value | undefined): Contents {
  if (type === 'stream') return streamOf(value, groups);
  if (type === 'hash') return { plain: sortedObject(pairsOf(value)) };
  if (type === 'list') return { plain: itemsOf(value).map(decodeLosslessly) };
  if (type === 'set') return { plain: itemsOf(value).map(decodeLosslessly).sort() };
  if (type !== 'zset') return { plain: decodeLosslessly(value) };
  const scores = pairsOf(value).map(([member, score]) => ({
    member,
    score: Number(score.replace('inf', 'Infinity')),
  }));
  return { plain: scores.map(({ member }) => member), details: { scores }, exact: scores };
}

export async function readKeys(client: RedisClient): Promise<Keys> {
  const all = rowsOf(await client.call(['EVAL', READ, '0'])).map(
    ([key, kind, timeToLive, value, groups]) => {
      const type = decodeLosslessly(kind);
      const { plain, details, exact } = contentsOf(type, value, groups);
      const expires = decodeLosslessly(timeToLive) !== '-1';
      return { key: decodeLosslessly(key), plain, exact, details: { ...details, type, expires } };
    },
  );
  return withDetails(sortedObject(all.map(({ key, plain }) => [key, plain])), {
    exact: Object.fromEntries(all.flatMap(({ key, exact }) => (exact ? [[key, exact]] : []))),
    keys: new Map(all.map(({ key, details }) => [key, details])),
  });
}
