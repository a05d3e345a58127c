/**
 * Classifies the real operations that code under test may start, such as file, network or thread-pool work, and builds the errors that tell
 * the user what to fake.
 */

import { formatLocation, type SourceLocation } from '../../language/findings/source-location.ts';
import { callerLocation } from '../../language/findings/stack.ts';

export const USE_A_FAKE =
  'Pass the code a fake instead, or substitute one for the imported object with replaces: { … }.';

/** ` at src/booking.ts:12`, or an empty string if the location is unknown. */
export const locationSuffix = (location: SourceLocation | undefined): string =>
  location === undefined ? '' : ` at ${formatLocation(location)}`;

/** The error message for something that the running code may not use, with the location of the call. */
export const blockedMessage = (description: string, remedy = USE_A_FAKE): string =>
  `the code uses ${description}${locationSuffix(callerLocation()())}, which Holds cannot control. ${remedy}`;

const IMPORT_HOLDS_FIRST =
  'A module saved the original function before Holds was loaded, as in const sleep = promisify(setTimeout). Import Holds first, or load that module with freshModules.';

const CHANNEL_REMEDY =
  'Use setImmediate to yield, a fake to send messages, or a static import to load a module.';

const THREAD_POOL = 'a function that runs in another thread';
const USE_SYNC =
  'Pass the code a fake instead. If you use its synchronous form, such as scryptSync, createHash or gzipSync, a pass says nothing about races while the code waits for it.';

/** Types of async resources, with their descriptions for the user and the remedy. */
const OPERATIONS: readonly (readonly [types: RegExp, description: string, remedy?: string])[] = [
  [/^(Timeout|Immediate)$/, 'a real Node.js timer', IMPORT_HOLDS_FIRST],
  [/^RANDOM(BYTES|PRIME)REQUEST$/, 'real random numbers', IMPORT_HOLDS_FIRST],
  // A module loader such as tsx runs in another thread.
  [/^MESSAGEPORT$/, 'a MessageChannel or import()', CHANNEL_REMEDY],
  [/^(FS|FILE|DIRHANDLE|STATWATCHER)/, 'the file system'],
  [/^(TCP|TLS|UDP|PIPE|GETADDRINFO|GETNAMEINFO|QUERY|HTTPCLIENT|HTTP2)/, 'the network'],
  [/^(PROCESSWRAP|WORKER)$/, 'another process or thread'],
];

/** Resources that no code waits for. A blob in memory is read at once. */
const IGNORED = ['BLOBREADER', 'DNSCHANNEL', 'ELDHISTOGRAM'];

/** Reports an async resource unless it is known to finish synchronously. So the operations of native add-ons are reported, too. */
export function watchOperation(
  type: string,
  resource: object,
  report: (message: () => string) => void,
): void {
  if (type === 'Timeout' && isInternalTimer(resource)) return;
  const [, description, remedy] = OPERATIONS.find(([types]) => types.test(type)) ?? [];
  const inThreadPool = () => report(() => blockedMessage(THREAD_POOL, USE_SYNC));
  if (description !== undefined) report(() => blockedMessage(description, remedy));
  // Synchronous compression calls `writeSync` instead.
  else if (type === 'ZLIB') afterCall(resource, 'write', inThreadPool);
  // A job of `node:crypto` returns its error and its result if it is synchronous.
  else if (type.endsWith('REQUEST') && 'run' in resource)
    afterCall(resource, 'run', (result) => Array.isArray(result) || inThreadPool());
  else if (!IGNORED.includes(type)) report(() => blockedMessage(`a native operation (${type})`));
}

/** Only the timers of Node.js itself start unreferenced and without arguments, such as the one that expires the cached `Date` header. */
const isInternalTimer = (timer: object): boolean =>
  Reflect.get(timer, '_timerArgs') === undefined &&
  Reflect.apply(Reflect.get(timer, 'hasRef'), timer, []) === false;

function afterCall(resource: object, name: string, listener: (result: unknown) => unknown): void {
  const method = Reflect.get(resource, name);
  const value = (...args: readonly unknown[]) => {
    const result = Reflect.apply(method, resource, args);
    listener(result);
    return result;
  };
  Reflect.defineProperty(resource, name, { value });
}
