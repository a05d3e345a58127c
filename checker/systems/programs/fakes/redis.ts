import { ModelError } from '../../../language/errors.ts';

/** The release of a lock, as the manual of Redis has it. Spaces and quotes make no difference. */
const DELETE_IF_EQUAL =
  'ifredis.call(get,KEYS[1])==ARGV[1]thenreturnredis.call(del,KEYS[1])elsereturn0end';

type Method = (...given: never[]) => Promise<unknown>;

/** The names of the commands, also of a class that has more. */
type Command<Redis> = Exclude<
  { [Name in keyof Redis]: Redis[Name] extends Method ? Name : never }[keyof Redis],
  'exec' | 'eval'
>;

/** Commands that take effect together, with `exec`. */
type Multi<Redis> = {
  readonly [Name in Command<Redis>]: (
    ...given: Redis[Name] extends (...given: infer Given) => unknown ? Given : never
  ) => Multi<Redis>;
} & { exec(): Promise<readonly (readonly [error: null, answer: unknown])[]> };

/**
 * A stand-in for Redis with the methods of ioredis, for string values that may expire. It has no lists, sets or hashes, and runs only the script
 * that releases a lock. A subclass can add methods.
 */
export class FakeRedis {
  /** The texts by their keys. What has expired is still there, but no command sees it. */
  texts: { [key: string]: string } = {};
  /** When keys expire, in milliseconds since 1970. */
  expiries: { [key: string]: number } = {};

  async get(key: string): Promise<string | null> {
    return (await this.exists(key)) ? this.texts[key]! : null;
  }

  async mget(...keys: readonly string[]): Promise<(string | null)[]> {
    return Promise.all(keys.map((key) => this.get(key)));
  }

  /** @param options such as `'PX', 1000, 'NX'`, or `{ PX: 1000, NX: true }` */
  async set(
    key: string,
    text: string | number,
    ...options: readonly (string | number | object)[]
  ): Promise<'OK' | null> {
    const words = options
      .flatMap((one) => (typeof one === 'object' ? Object.entries(one).flat() : [one]))
      .map((one) => String(one).toUpperCase());
    const unknown = words.find((word) => !/^(NX|XX|EX|PX|TRUE|\d+)$/.test(word));
    if (unknown !== undefined)
      throw new ModelError(`FakeRedis.set supports NX, XX, EX and PX, but not ${unknown}.`);
    if (words.includes((await this.exists(key)) ? 'NX' : 'XX')) return null;
    this.texts[key] = String(text);
    delete this.expiries[key];
    for (const [at, word] of words.entries())
      if (/^[EP]X$/.test(word))
        await this.pexpire(key, Number(words[at + 1]) * (word === 'EX' ? 1000 : 1));
    return 'OK';
  }

  async setnx(key: string, text: string | number): Promise<number> {
    return (await this.set(key, text, 'NX')) === null ? 0 : 1;
  }

  async setex(key: string, seconds: number, text: string | number): Promise<'OK' | null> {
    return this.set(key, text, 'EX', seconds);
  }

  async del(...keys: readonly string[]): Promise<number> {
    let count = 0;
    for (const key of keys) {
      count += await this.exists(key);
      delete this.texts[key];
      delete this.expiries[key];
    }
    return count;
  }

  async exists(...keys: readonly string[]): Promise<number> {
    return keys.filter(
      (key) => key in this.texts && !(key in this.expiries && this.expiries[key]! <= Date.now()),
    ).length;
  }

  async incr(key: string): Promise<number> {
    return this.incrby(key, 1);
  }

  async decr(key: string): Promise<number> {
    return this.incrby(key, -1);
  }

  async incrby(key: string, by: number): Promise<number> {
    const sum = Number((await this.get(key)) ?? 0) + by;
    if (!Number.isInteger(sum)) throw new Error('ERR value is not an integer or out of range');
    if (!(await this.exists(key))) delete this.expiries[key];
    this.texts[key] = String(sum);
    return sum;
  }

  async expire(key: string, seconds: number): Promise<number> {
    return this.pexpire(key, seconds * 1000);
  }

  async pexpire(key: string, milliseconds: number): Promise<number> {
    const isThere = await this.exists(key);
    if (isThere) this.expiries[key] = Date.now() + milliseconds;
    return isThere;
  }

  async ttl(key: string): Promise<number> {
    const left = await this.pttl(key);
    return left < 0 ? left : Math.round(left / 1000);
  }

  /** The milliseconds until a key expires; -1 if it does not, -2 if there is none. */
  async pttl(key: string): Promise<number> {
    if (!(await this.exists(key))) return -2;
    return key in this.expiries ? this.expiries[key]! - Date.now() : -1;
  }

  /** Deletes a key if it has a text. @param keys their number, before the keys and the arguments */
  async eval(script: string, keys: number, key: string, text: string): Promise<unknown> {
    if (keys !== 1 || script.replaceAll(/[\s;'"]/g, '') !== DELETE_IF_EQUAL)
      throw new ModelError(
        'FakeRedis supports only the standard script that releases a lock. Implement your script in TypeScript: class Redis extends FakeRedis { async eval(script: string, …) { … } }.',
      );
    return (await this.get(key)) === text ? this.del(key) : 0;
  }

  /** Commands that take effect together: `redis.multi().incr('visits').expire('visits', 60).exec()`. */
  get multi(): () => Multi<this> {
    return () => chain(this, []);
  }

  async exec(commands: Commands): Promise<readonly (readonly [error: null, answer: unknown])[]> {
    const answers: [null, unknown][] = [];
    for (const [name, ...given] of commands)
      answers.push([
        null,
        await Reflect.apply(Reflect.get<object, string>(this, name), this, given),
      ]);
    return answers;
  }
}

type Commands = readonly (readonly [name: string, ...given: unknown[]])[];

/** @param redis the client, which refuses commands that it lacks */
const chain = <Redis extends Pick<FakeRedis, 'exec'>>(
  redis: Redis,
  commands: Commands,
): Multi<Redis> =>
  // It has each command that its type names.
  new Proxy({} as Multi<Redis>, {
    get: (_, name) => {
      if (typeof name === 'symbol' || name === 'then') return undefined;
      if (name === 'exec') return () => redis.exec(commands);
      Reflect.get(redis, name);
      return (...given: unknown[]) => chain(redis, [...commands, [name, ...given]]);
    },
  });
