/** Parses and validates the arguments of `FakeRedis` commands, with the errors that a real server returns. */

import { ModelError } from '../../../../language/errors.ts';
import { isObject } from '../../../../language/validators.ts';
import { decodeEscaping } from '../../../tasks/values/bytes.ts';

/** An argument as ioredis accepts it. */
export type Argument = string | number | Uint8Array;

/** An error that the server reports. The class has the same name in ioredis. */
export class ReplyError extends Error {
  override get name(): string {
    return 'ReplyError';
  }
}

/** The minimum and maximum number of arguments of each command. */
const ARITIES: Readonly<Record<string, readonly [min: number, max: number]>> = {
  get: [1, 1],
  mget: [1, Infinity],
  set: [2, Infinity],
  setnx: [2, 2],
  setex: [3, 3],
  del: [1, Infinity],
  exists: [1, Infinity],
  incr: [1, 1],
  decr: [1, 1],
  incrby: [2, 2],
  expire: [2, Infinity],
  pexpire: [2, Infinity],
  ttl: [1, 1],
  pttl: [1, 1],
  eval: [2, Infinity],
};

export const isCommand = (name: string): boolean => Object.hasOwn(ARITIES, name);

/** The error for a wrong number of arguments, which Redis reports before it runs or queues a command. */
export function arityError(command: string, args: readonly unknown[]): ReplyError | undefined {
  const [min = 0, max = Infinity] = ARITIES[command] ?? [];
  const { length } = args.flat();
  return length < min || length > max
    ? new ReplyError(`ERR wrong number of arguments for '${command}' command`)
    : undefined;
}

/** The strings that ioredis sends for the arguments of a command. Those that every command has are typed as present. */
export function encode(command: string, args: readonly unknown[]): [string, string, ...string[]] {
  if (args.some((arg) => typeof arg === 'function'))
    throw new ModelError(
      `FakeRedis.${command} does not support a callback here. Await its result.`,
    );
  const error = arityError(command, args);
  if (error !== undefined) throw error;
  // A command that reads the second string has at least two.
  return args.flat().map(toText) as [string, string, ...string[]];
}

/** A byte that is not UTF-8 is stored as a lone surrogate, which no valid text contains. */
const SURROGATES = 0xdc00;

const toText = (arg: unknown): string =>
  globalThis.Buffer?.isBuffer(arg)
    ? decodeEscaping(arg, (byte) => String.fromCharCode(SURROGATES + byte)).replaceAll(
        '\udcef\udcbf\udcbd',
        '\ufffd',
      )
    : String(arg ?? '');

/** A stored value as ioredis decodes it, with U+FFFD for bytes that are not UTF-8. */
export const toReply = (text: string): string =>
  text.replaceAll(/[\udc80-\udcff]+/gu, (run) =>
    new TextDecoder().decode(Uint8Array.from(run, (unit) => unit.charCodeAt(0) - SURROGATES)),
  );

export const isInt64 = (value: bigint): boolean => BigInt.asIntN(64, value) === value;

/** Redis accepts only the shortest decimal form: neither `007` nor `1.0` is an integer. */
export function parseInteger(text: string): bigint {
  if (/^(0|-?[1-9]\d*)$/.test(text) && isInt64(BigInt(text))) return BigInt(text);
  throw new ReplyError('ERR value is not an integer or out of range');
}

/** The time to live of a key that is being set, in milliseconds. */
export function parseLifetime(command: string, text: string, unit: 'EX' | 'PX'): number {
  const lifetime = parseInteger(text) * (unit === 'EX' ? 1000n : 1n);
  if (lifetime > 0 && isInt64(lifetime)) return Number(lifetime);
  throw new ReplyError(`ERR invalid expire time in '${command}' command`);
}

/** Expands options in the style of node-redis: `{ PX: 1000, NX: true }` becomes `'PX', 1000, 'NX'`. */
export const expandOptions = (option: unknown): readonly unknown[] =>
  !isObject(option) || Array.isArray(option) || option instanceof Uint8Array
    ? [option]
    : Object.entries(option).flatMap(([name, value]) => {
        if (value === undefined || value === false) return [];
        if (!SET_OPTIONS.includes(name.toUpperCase())) rejectSetOption(name);
        return value === true ? [name] : [name, value];
      });

const SET_OPTIONS = ['NX', 'XX', 'EX', 'PX'];
const UNSUPPORTED_SET_OPTIONS = [
  'GET',
  'KEEPTTL',
  'EXAT',
  'PXAT',
  'IFEQ',
  'IFNE',
  'IFDEQ',
  'IFDNE',
];

function rejectSetOption(name: string): never {
  throw new ModelError(
    `FakeRedis.set supports NX, XX, EX and PX, but not ${name}. Override set in a subclass.`,
  );
}

export function parseSetOptions(options: readonly string[]) {
  const tokens = options.map((option) => option.toUpperCase());
  let condition: string | undefined;
  let expiry: readonly [text: string, unit: 'EX' | 'PX'] | undefined;
  for (let token = tokens.shift(); token !== undefined; token = tokens.shift()) {
    if (UNSUPPORTED_SET_OPTIONS.includes(token)) rejectSetOption(token);
    if ((token === 'NX' || token === 'XX') && (condition ?? token) === token) condition = token;
    else if (
      (token === 'EX' || token === 'PX') &&
      (expiry?.[1] ?? token) === token &&
      tokens.length > 0
    )
      expiry = [tokens.shift()!, token];
    else throw new ReplyError('ERR syntax error');
  }
  return { condition, lifetime: expiry && parseLifetime('set', ...expiry) };
}

/** Whether each option of `expire` allows a new expiry time. A key without one expires at infinity. */
const EXPIRE_CONDITIONS: Readonly<Record<string, (current: number, next: number) => boolean>> = {
  NX: (current) => current === Infinity,
  XX: (current) => current !== Infinity,
  GT: (current, next) => next > current,
  LT: (current, next) => next < current,
};

export function parseExpireOptions(
  options: readonly string[],
): (current: number, next: number) => boolean {
  const unknown = options.find((option) => !Object.hasOwn(EXPIRE_CONDITIONS, option.toUpperCase()));
  if (unknown !== undefined) throw new ReplyError(`ERR Unsupported option ${unknown}`);
  const names = new Set(options.map((option) => option.toUpperCase()));
  if (names.has('NX') && names.size > 1)
    throw new ReplyError('ERR NX and XX, GT or LT options at the same time are not compatible');
  if (names.has('GT') && names.has('LT'))
    throw new ReplyError('ERR GT and LT options at the same time are not compatible');
  return (current, next) => [...names].every((name) => EXPIRE_CONDITIONS[name]!(current, next));
}
