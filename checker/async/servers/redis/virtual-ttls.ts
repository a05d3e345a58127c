/**
 * Makes the TTLs of Redis keys and hash fields follow virtual time. The server stores each virtual deadline as a date in the far future, so
 * nothing expires in real time, and no key is touched before its deadline. Lua code translates the commands that set or read a TTL, and
 * those that let the server choose the id of a stream entry from its clock.
 */

import type { ServerClock } from '../clock.ts';
import { poll } from '../waiting.ts';
import type { RedisClient } from './client.ts';
import { buffersOf, type Command, itemsOf, stringOf } from './resp.ts';

/** The date that stands for the beginning of an execution. It lies in the year 2286. */
const EPOCH = 1e13;

/** Reads a date of expiry with any `call`. Before version 7, Redis reports only the remaining time. */
export const EXPIRY = `local function expiry(call, ...)
  if redis.REDIS_VERSION_NUM then return call('PEXPIRETIME', ...) end
  local left, time = call('PTTL', ...), call('TIME')
  return type(left) == 'number' and left >= 0 and left + time[1] * 1000 + math.floor(time[2] / 1000) or left end`;

/**
 * Shadows `redis` in the script that follows, and takes the clock from the end of `ARGV`. Invalid arguments stay as they are, so that the
 * server rejects them. It is one line, which keeps the line numbers in the script's errors.
 */
export const PRELUDE = `local redis = (function() ${EXPIRY}
  local firstSequence = tonumber(table.remove(ARGV))
  local elapsed = tonumber(table.remove(ARGV))
  local now, date = ${EPOCH} + elapsed, tonumber(table.remove(ARGV)) + elapsed
  local function deadline(amount, isPrecise, isAbsolute)
    if type(amount) == 'string' and not amount:match('^[1-9]%d*$') then return nil end
    amount = tonumber(amount)
    if not amount or amount <= 0 or amount > 2^53 or amount % 1 ~= 0 then return nil end
    local left = amount * (isPrecise and 1 or 1000) - (isAbsolute and date or 0)
    return ('%.0f'):format(left > 0 and now + left or 1) end
  local function reading(value, isPrecise, isAbsolute)
    if type(value) == 'table' then for i, one in ipairs(value) do value[i] = reading(one, isPrecise, isAbsolute) end end
    if type(value) ~= 'number' or value < 0 then return value end
    value = value - (value < ${EPOCH} and date - elapsed or now) + (isAbsolute and date or 0)
    return isPrecise and value or math.floor(value / 1000 + 0.5) end
  local function nextId(stream)
    local info = redis.pcall('XINFO', 'STREAM', stream)
    local time, sequence = (info.map and info.map['last-generated-id'] or info[8] or '0-0'):match('(%d+)%-(%d+)')
    if tonumber(time) < math.floor(date) then return ('%.0f-%d'):format(math.floor(date), firstSequence) end
    return ('%s-%.0f'):format(time, sequence + 1) end
  local FIRST_OPTION = { SET = 3, GETEX = 2, INCREX = 2, HGETEX = 2, HSETEX = 2, MSETEX = 2 }
  local function translated(call) return function(command, ...)
    local name, args = tostring(command):upper(), { ... }
    local hash, p, rest = name:match('^(H?)(P?)(.*)$')
    if name == 'TIME' and #args == 0 then return { ('%d'):format(date / 1000), ('%d'):format(date % 1000 * 1000) }
    elseif rest == 'TTL' or rest == 'EXPIRETIME' then
      return reading(hash == '' and expiry(call, ...) or call('HPEXPIRETIME', ...), p == 'P', rest ~= 'TTL')
    elseif rest == 'EXPIRE' or rest == 'EXPIREAT' then
      local at = deadline(args[2], p == 'P', rest == 'EXPIREAT')
      if at then command, args[2] = hash .. 'PEXPIREAT', at end
    elseif name == 'SETEX' or name == 'PSETEX' then
      local at = #args == 3 and deadline(args[2], p == 'P')
      if at then command, args = 'SET', { args[1], args[3], 'PXAT', at } end
    elseif name == 'RESTORE' then
      local at = deadline(args[2], true, table.concat(args, ' ', 4):upper():find('ABSTTL'))
      if at then args[2], args[#args + 1] = at, 'ABSTTL' end
    elseif name == 'XADD' then
      local i = 2
      while tostring(args[i]):match('^[%a~=]+$') and i < #args do
        local hasValue = ('MAXLEN MINID LIMIT ~ ='):find(args[i]:upper(), 1, true) and not tostring(args[i + 1]):match('^[~=]$')
        i = i + (hasValue and 2 or 1) end
      if args[i] == '*' then
        args[i] = nextId(args[1])
        local id = redis.pcall(command, unpack(args))
        if type(id) == 'string' then return id end end
      return call(command, ...)
    elseif FIRST_OPTION[name] then
      local unit
      for i = FIRST_OPTION[name] + (name == 'MSETEX' and 2 * (tonumber(args[1]) or 0) or 0), #args - 1 do
        local option = tostring(args[i]):upper()
        if option == 'FIELDS' then break end
        local isLifetime = option:match('^[EP]X$') or option:match('^[EP]XAT$')
        if isLifetime and unit and unit ~= option then return call(command, ...) end
        unit = isLifetime or unit
        local at = isLifetime and deadline(args[i + 1], option:match('^P'), #option == 4)
        if at then args[i], args[i + 1] = 'PXAT', at end end
    else return call(command, ...) end
    return call(command, unpack(args)) end end
  return setmetatable({ call = translated(redis.call), pcall = translated(redis.pcall) }, { __index = redis }) end)(); `.replace(
  /\s+/g,
  ' ',
);

/** Hash fields have TTLs from Redis 7.4 and Valkey 9 on. Valkey always reports version 7.2, so the script tries the command. */
const LIST = `${EXPIRY} local all = {} for _, key in ipairs(redis.call('KEYS', '*')) do
  local date = expiry(redis.call, key)
  if date >= 0 then all[#all + 1] = { date, redis.call('PTTL', key), key } end
  if redis.call('TYPE', key).ok == 'hash' and not redis.pcall('HPTTL', key, 'FIELDS', 1, '').err then for _, field in ipairs(redis.call('HKEYS', key)) do
    local function ask(command) return redis.pcall(command, key, 'FIELDS', 1, field)[1] or -1 end
    if ask('HPTTL') >= 0 then all[#all + 1] = { ask('HPEXPIRETIME'), ask('HPTTL'), key, field } end end end end return all`;

/**
 * Lets a key expire in a millisecond. Redis 7.0 reads its clock twice in PEXPIRE, and if the millisecond ends in between, it deletes the key
 * without the event `expired`. A placeholder then expires in its place.
 */
export const EXPIRE_SOON = `redis.call('PEXPIRE', KEYS[1], 1)
  redis.call('SET', KEYS[1], '', 'PX', 1, 'NX')`;

interface Ttl {
  readonly date: number;
  /** The real milliseconds until that date. */
  readonly remaining: number;
  readonly key: Buffer;
  readonly field: Buffer | undefined;
}

const ttlCommand = ({ key, field }: Ttl, name: string, ...amount: number[]): Command =>
  field === undefined
    ? [name, key, ...amount.map(String)]
    : [`H${name}`, key, ...amount.map(String), 'FIELDS', '1', field];

/** The TTLs in one database. */
export class VirtualTtls {
  readonly #client: RedisClient;
  readonly #clock: ServerClock;

  constructor(client: RedisClient, clock: ServerClock) {
    this.#client = client;
    this.#clock = clock;
  }

  /** Turns real TTLs into virtual ones, and returns whether there were any. */
  makeVirtual(): Promise<boolean> {
    return this.#change((ttl) =>
      ttl.date >= EPOCH ? undefined : ttlCommand(ttl, 'PEXPIREAT', this.#now + ttl.remaining),
    );
  }

  /** Turns virtual TTLs into real ones, for a script that cannot be translated. */
  makeReal(): Promise<boolean> {
    return this.#change((ttl) => ttlCommand(ttl, 'PEXPIRE', Math.ceil(ttl.date - this.#now)));
  }

  /** The virtual time of the next expiry, or Infinity. */
  async next(): Promise<number> {
    await this.makeVirtual();
    return (await this.all())[0] ?? Infinity;
  }

  /** The virtual times of all expiries, earliest first. */
  async all(): Promise<readonly number[]> {
    return (await this.#list()).map(({ date }) => date - EPOCH);
  }

  /** @param mustPublish whether to let the server itself expire each one, which takes a millisecond but publishes the right event */
  async expire(mustPublish: boolean): Promise<void> {
    await this.makeVirtual();
    for (const ttl of await this.#list()) {
      if (ttl.date > this.#now) return;
      await this.#client.call(
        mustPublish && ttl.field === undefined
          ? ['EVAL', EXPIRE_SOON, '1', ttl.key]
          : ttlCommand(ttl, 'PEXPIRE', Number(mustPublish)),
      );
      const exists = ttl.field ? ['HEXISTS', ttl.key, ttl.field] : ['EXISTS', ttl.key];
      const isGone = async () => stringOf(await this.#client.call(exists)) === '0';
      await poll(isGone, { seconds: 10, interval: 1 });
    }
  }

  get #now(): number {
    return EPOCH + this.#clock.elapsed;
  }

  async #change(commandFor: (ttl: Ttl) => Command | undefined): Promise<boolean> {
    const commands = (await this.#list())
      .map(commandFor)
      .filter((command) => command !== undefined);
    if (commands.length > 0) await this.#client.pipeline(commands);
    return commands.length > 0;
  }

  async #list(): Promise<readonly Ttl[]> {
    return itemsOf(await this.#client.call(['EVAL', LIST, '0']))
      .map((item): Ttl => {
        const [date, remaining, key = Buffer.alloc(0), field] = buffersOf(item);
        return { date: Number(stringOf(date)), remaining: Number(stringOf(remaining)), key, field };
      })
      .sort((a, b) => a.date - b.date || a.key.compare(b.key));
  }
}
