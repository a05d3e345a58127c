/** Records the environment variables and files that models and specs read. They are hidden inputs: if one changes, results may too. */

import { crc32 } from 'node:zlib';
import { ModelError } from '../../../language/errors.ts';
import { encodingFlaw } from '../../../loading/encoding.mjs';
import { isCalling } from '../../engine/limits/running-call.ts';

/** A digest of each external input that was read, by its description. */
const readings = new Map<string, string>();

/** The inputs whose value had changed when they were read again. */
const changed: string[] = [];

export const changedReadings = (): readonly string[] => [...changed];

export const readingsSoFar = (): Readonly<Record<string, string>> => Object.fromEntries(readings);

/** The functions of `node:fs` that a module can call while it loads, and what each one reads. */
const READING = { readFileSync: 'the file', readdirSync: 'the folder', existsSync: 'the path' };

/** Records which environment variables, files and folders models and specs read from now on. */
export function observeReadings(process: { env: NodeJS.ProcessEnv }, fs: object): void {
  const read = (env: NodeJS.ProcessEnv, name: string | symbol): unknown =>
    noted(`the environment variable ${String(name)}`, () => Reflect.get(env, name));
  process.env = new Proxy(process.env, {
    get: read,
    has: (env, name) => read(env, name) !== undefined,
    // Without this trap, the proxy would define the property, which Node.js rejects.
    set: (env, name, value) => Reflect.set(env, name, value),
  });
  for (const [name, what] of Object.entries(READING)) {
    const original = Reflect.get(fs, name);
    Reflect.set(fs, name, (...given: readonly unknown[]) =>
      noted(`${what} ${given[0]}`, () => {
        const found: unknown = Reflect.apply(original, fs, given);
        if (typeof found === 'string' && found.includes(REPLACEMENT))
          refuseEncoding(given[0], Reflect.apply(original, fs, [given[0]]));
        return found instanceof Uint8Array ? withCheckedText(given[0], found) : found;
      }),
    );
  }
}

/** Node.js substitutes this character for invalid UTF-8, so different files could decode to the same string. */
const REPLACEMENT = '\ufffd';

/** @throws ModelError if a file that a model reads as UTF-8 is not valid UTF-8 */
function refuseEncoding(file: unknown, bytes: Uint8Array): void {
  const flaw = encodingFlaw(bytes);
  if (flaw !== undefined) throw new ModelError(`A model reads ${file} as UTF-8, but ${flaw}.`);
}

/** Makes the bytes of a file validate their encoding if the model converts them to a string later. */
const withCheckedText = (file: unknown, bytes: Uint8Array): Uint8Array =>
  Object.assign(bytes, {
    toString(...given: readonly unknown[]): string {
      const text: string = Reflect.apply(Buffer.prototype.toString, bytes, given);
      if (text.includes(REPLACEMENT)) refuseEncoding(file, bytes);
      return text;
    },
  });

function noted<Found>(name: string, read: () => Found): Found {
  if (!isCalling()) return read();
  const before = readings.get(name);
  readings.set(name, 'nothing');
  const found = read();
  const digest = digestOf(found);
  readings.set(name, digest);
  if (before !== undefined && before !== digest) changed.push(name);
  return found;
}

const digestOf = (found: unknown): string =>
  String(crc32(found instanceof Uint8Array ? found : (JSON.stringify(found) ?? 'nothing')));
