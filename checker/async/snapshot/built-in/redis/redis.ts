/** `FakeRedis`: an in-memory Redis, so that async code that uses locks, counters or caches can be checked without a server. */

import { ModelError } from '../../../../language/errors.ts';
import { setDriver } from '../../../tasks/driver.ts';
import {
  type Argument,
  arityError,
  encode,
  expandOptions,
  isInt64,
  parseExpireOptions,
  parseInteger,
  parseLifetime,
  parseSetOptions,
  ReplyError,
  toReply,
} from './arguments.ts';
import {
  createMulti,
  type Multi,
  type QueuedCommands,
  REDIS_DRIVER,
  type Replies,
} from './client.ts';

/** The script from the Redis manual that releases a lock, without spaces and quotes. */
const DELETE_IF_EQUAL =
  /^ifredis\.call\((get|GET),KEYS\[1\]\)==ARGV\[1\]thenreturnredis\.call\((del|DEL),KEYS\[1\]\)elsereturn0end$/;

type Keys = readonly (string | readonly string[])[];

/**
 * Imitates an ioredis client, with the commands for strings and their expiry. It starts empty. Properties see its values in the object
 * `texts`, by key. It has no lists, sets or hashes, and runs only the script that releases a lock. A subclass can add commands.
 */
export class FakeRedis {
  /** The values by key. An expired value remains here, but no command sees it. */
  texts: { [key: string]: string } = {};
  /** When keys expire, in milliseconds since 1970. */
  expiries: { [key: string]: number } = {};

  async get(...args: [key: string]): Promise<string | null> {
    const [key] = encode('get', args);
    return (await this.exists(key)) ? toReply(this.texts[key]!) : null;
  }

  async mget(...keys: Keys): Promise<(string | null)[]> {
    return Promise.all(encode('mget', keys).map((key) => this.get(key)));
  }

  /** The options are written as `'PX', 1000, 'NX'`, or as `{ PX: 1000, NX: true }`. */
  async set(
    ...args: [key: string, value: Argument, ...options: readonly (string | number | object)[]]
  ): Promise<'OK' | null> {
    const expanded = args.flatMap((arg, index) => (index < 2 ? [arg] : expandOptions(arg)));
    const [key, value, ...options] = encode('set', expanded);
    const { condition, lifetime } = parseSetOptions(options);
    if (condition === ((await this.exists(key)) ? 'NX' : 'XX')) return null;
    this.texts = withEntry(this.texts, key, value);
    delete this.expiries[key];
    if (lifetime !== undefined) await this.pexpire(key, lifetime);
    return 'OK';
  }

  async setnx(...args: [key: string, value: Argument]): Promise<number> {
    const [key, value] = encode('setnx', args);
    return (await this.set(key, value, 'NX')) === null ? 0 : 1;
  }

  async setex(
    ...args: [key: string, seconds: number | string, value: Argument]
  ): Promise<'OK' | null> {
    const [key, seconds, value = ''] = encode('setex', args);
    return this.set(key, value, 'EX', parseLifetime('setex', seconds, 'EX') / 1000);
  }

  async del(...keys: Keys): Promise<number> {
    let count = 0;
    for (const key of encode('del', keys)) {
      count += await this.exists(key);
      delete this.texts[key];
      delete this.expiries[key];
    }
    return count;
  }

  async exists(...keys: Keys): Promise<number> {
    return encode('exists', keys).filter((key) => {
      const expiry = expiryOf(this, key);
      // The clock is read only if it matters, because that makes the result depend on the time.
      return Object.hasOwn(this.texts, key) && (expiry === Infinity || expiry > Date.now());
    }).length;
  }

  async incr(...args: [key: string]): Promise<number> {
    return this.incrby(encode('incr', args)[0], 1);
  }

  async decr(...args: [key: string]): Promise<number> {
    return this.incrby(encode('decr', args)[0], -1);
  }

  async incrby(...args: [key: string, increment: number | string]): Promise<number> {
    const [key, increment] = encode('incrby', args);
    const sum = parseInteger(increment) + parseInteger((await this.get(key)) ?? '0');
    if (!isInt64(sum)) throw new ReplyError('ERR increment or decrement would overflow');
    if (!(await this.exists(key))) delete this.expiries[key];
    this.texts = withEntry(this.texts, key, String(sum));
    return Number(sum);
  }

  async expire(
    ...args: [key: string, seconds: number | string, ...options: readonly string[]]
  ): Promise<number> {
    const [key, seconds, ...options] = encode('expire', args);
    parseExpireOptions(options);
    return this.pexpire(key, Number(parseInteger(seconds)) * 1000, ...options);
  }

  async pexpire(
    ...args: [key: string, milliseconds: number | string, ...options: readonly string[]]
  ): Promise<number> {
    const [key, milliseconds, ...options] = encode('pexpire', args);
    const isAllowed = parseExpireOptions(options);
    const lifetime = Number(parseInteger(milliseconds));
    if (!(await this.exists(key))) return 0;
    const expiry = Date.now() + lifetime;
    if (!isAllowed(expiryOf(this, key), expiry)) return 0;
    if (lifetime > 0) this.expiries = withEntry(this.expiries, key, expiry);
    else await this.del(key);
    return 1;
  }

  async ttl(...args: [key: string]): Promise<number> {
    const remaining = await this.pttl(encode('ttl', args)[0]);
    return remaining < 0 ? remaining : Math.round(remaining / 1000);
  }

  /** The milliseconds until a key expires; -1 if it never does, and -2 if it does not exist. */
  async pttl(...args: [key: string]): Promise<number> {
    const [key] = encode('pttl', args);
    if (!(await this.exists(key))) return -2;
    const expiry = expiryOf(this, key);
    return expiry === Infinity ? -1 : expiry - Date.now();
  }

  /** Runs the script that deletes a key if it has the expected value. */
  async eval(
    ...args: [script: string, keyCount: number | string, key: string, value: Argument]
  ): Promise<unknown> {
    const [script, keyCount, key, value] = encode('eval', args);
    if (keyCount !== '1' || key === undefined || !DELETE_IF_EQUAL.test(normalizeScript(script)))
      throw new ModelError(
        'FakeRedis supports only the standard script that releases a lock. Implement your script in TypeScript: class Redis extends FakeRedis { async eval(script: string, …) { … } }.',
      );
    return (await this.get(key)) !== null && this.texts[key] === value ? this.del(key) : 0;
  }

  /** Queues commands that take effect together: `redis.multi().incr('visits').expire('visits', 60).exec()`. */
  get multi(): (commands?: QueuedCommands) => Multi<this> {
    return (commands) => createMulti(this, commands);
  }

  /** Runs the commands of a `multi`. As in Redis, one that fails does not stop the others, but a malformed one stops all. */
  async exec(commands: QueuedCommands): Promise<Replies> {
    if (!Array.isArray(commands)) throw new ReplyError('ERR EXEC without MULTI');
    const method = (name: string) => Reflect.get<object, string>(this, name);
    const isBuiltIn = (name: string) => method(name) === Reflect.get(FakeRedis.prototype, name);
    const previousErrors = commands.flatMap(
      ([name, ...args]) => (isBuiltIn(name) && arityError(name, args)) || [],
    );
    if (previousErrors.length > 0)
      throw Object.assign(
        new ReplyError('EXECABORT Transaction discarded because of previous errors.'),
        { previousErrors },
      );
    const replies: Replies[number][] = [];
    for (const [name, ...args] of commands) {
      try {
        replies.push([null, await Reflect.apply(method(name), this, args)]);
      } catch (error) {
        if (!(error instanceof Error) || isBug(error)) throw error;
        replies.push([error]);
      }
    }
    return replies;
  }
}

setDriver(FakeRedis, REDIS_DRIVER);

/** Whether an error indicates a bug in the fake or its use, which must not be mistaken for a reply. */
const isBug = (error: Error): boolean =>
  [ModelError, TypeError, ReferenceError].some((kind) => error instanceof kind);

const normalizeScript = (script: string): string => script.replaceAll(/[\s;'"]/g, '');

const expiryOf = ({ expiries }: FakeRedis, key: string): number =>
  Object.hasOwn(expiries, key) ? expiries[key]! : Infinity;

/** The keys stay sorted, so that states do not differ by the order of their creation. Even `__proto__` is an ordinary key. */
const withEntry = <Value>(record: Record<string, Value>, key: string, value: Value) =>
  Object.fromEntries(
    Object.entries({ ...record, [key]: value }).sort(([a], [b]) => (a < b ? -1 : 1)),
  );
