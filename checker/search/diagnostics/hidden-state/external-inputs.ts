/** Records the environment variables and files that models and specs read. They are hidden inputs: if one changes, results may too. */

import { crc32 } from 'node:zlib';
import { ModelError } from '../../../language/errors.ts';
import { describeEncodingError } from '../../../loading/encoding.mjs';
import { isCalling } from '../../engine/limits/running-call.ts';

/** A digest of each external input that was read, by its description. */
const digests = new Map<string, string>();

/** The inputs whose value had changed when they were read again. */
const changed: string[] = [];

export const changedInputs = (): readonly string[] => [...changed];

export const inputDigests = (): Readonly<Record<string, string>> => Object.fromEntries(digests);

/** The functions of `node:fs` that a module can call while it loads, and what each one reads. */
const FS_READERS = { readFileSync: 'the file', readdirSync: 'the folder', existsSync: 'the path' };

/** Records which environment variables, files and folders models and specs read from now on. */
export function observeExternalInputs(process: { env: NodeJS.ProcessEnv }, fs: object): void {
  const read = (env: NodeJS.ProcessEnv, name: string | symbol): unknown =>
    recordRead(`the environment variable ${String(name)}`, () => Reflect.get(env, name));
  process.env = new Proxy(process.env, {
    get: read,
    has: (env, name) => read(env, name) !== undefined,
    // Without this trap, the proxy would define the property, which Node.js rejects.
    set: (env, name, value) => Reflect.set(env, name, value),
  });
  for (const [name, kind] of Object.entries(FS_READERS)) {
    const original = Reflect.get(fs, name);
    Reflect.set(fs, name, (...args: readonly unknown[]) =>
      recordRead(`${kind} ${args[0]}`, () => {
        const value: unknown = Reflect.apply(original, fs, args);
        if (typeof value === 'string' && value.includes(REPLACEMENT))
          validateEncoding(args[0], Reflect.apply(original, fs, [args[0]]));
        return value instanceof Uint8Array ? withCheckedToString(args[0], value) : value;
      }),
    );
  }
}

/** Node.js substitutes this character for invalid UTF-8, so different files could decode to the same string. */
const REPLACEMENT = '\ufffd';

/** @throws ModelError if a file that a model reads as UTF-8 is not valid UTF-8 */
function validateEncoding(file: unknown, bytes: Uint8Array): void {
  const problem = describeEncodingError(bytes);
  if (problem !== undefined)
    throw new ModelError(`A model reads ${file} as UTF-8, but ${problem}.`);
}

/** Makes the bytes of a file validate their encoding if the model converts them to a string later. */
const withCheckedToString = (file: unknown, bytes: Uint8Array): Uint8Array =>
  Object.assign(bytes, {
    toString(...args: readonly unknown[]): string {
      const text: string = Reflect.apply(Buffer.prototype.toString, bytes, args);
      if (text.includes(REPLACEMENT)) validateEncoding(file, bytes);
      return text;
    },
  });

function recordRead<Value>(name: string, read: () => Value): Value {
  if (!isCalling()) return read();
  const before = digests.get(name);
  digests.set(name, 'nothing');
  const value = read();
  const digest = digestOf(value);
  digests.set(name, digest);
  if (before !== undefined && before !== digest) changed.push(name);
  return value;
}

const digestOf = (value: unknown): string =>
  String(crc32(value instanceof Uint8Array ? value : (JSON.stringify(value) ?? 'nothing')));
