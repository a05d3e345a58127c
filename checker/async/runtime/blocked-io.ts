/**
 * Sandboxes the async code under test: real I/O would not be repeatable, so it is rejected with an explanation, and the code's output is
 * hidden.
 */

import { notePublicCall, watchFiles } from './file-calls.ts';
import { type Patch, type Patches, replaceIn, wrapMethod } from './patch.ts';
import { blockedMessage } from './real-operations.ts';
import { noteRealOperation, rejectUse, runAsChecker } from './runtime.ts';
import { builtIn } from './shared.ts';

/** Replaces the functions that reach files, the network, other processes and the console. */
export function blockIo(): void {
  replaceFetch();
  if (builtIn === undefined) return;
  const files = builtIn('node:fs');
  replaceUnlessLive(files, { ...blockModule(files, 'fs'), writeSync }, notePublicCall);
  replaceUnlessLive(files.promises, blockModule(files.promises, 'fs.promises'), notePublicCall);
  watchFiles();
  // A client may have connected before the search.
  const network = blockedFunction('the network');
  replaceUnlessLive(builtIn('node:net').Socket.prototype, {
    connect: network,
    write: network,
    end: network,
  });
  const processes = builtIn('node:child_process');
  replaceIn(processes, blockModule(processes, 'child_process'));
  watchOtherThreads();
  // The code runs thousands of times, and would print the same each time.
  for (const name of CONSOLE_METHODS) silence(console, name, () => undefined);
  for (const stream of [process.stdout, process.stderr]) silence(stream, 'write', writeNothing);
}

const REPLACE_FETCH =
  'Add a fake with a method fetch to the world, as in world: { net }, and write replaces: { net: globalThis }.';

/** Re-executed code (`runtime.live`) keeps the original functions. Its sockets are intercepted, and its file operations are watched and awaited. */
function replaceUnlessLive(
  object: object,
  replacements: Patches,
  note?: typeof notePublicCall,
): void {
  for (const [name, replacement] of Object.entries(replacements))
    wrapMethod(object, name, (runtime, { args, original }) => {
      if (runtime.live === undefined) return replacement(runtime, ...args);
      note?.(runtime, name, args);
      return original(...args);
    });
}

function silence(object: object, name: string, stub: Patch): void {
  wrapMethod(object, name, (runtime, { args, original }) =>
    runtime.live?.isSilent === false
      ? runAsChecker(() => original(...args))
      : stub(runtime, ...args),
  );
}

/** Rejects `fetch`, except in re-executed code, whose requests go to the scheduler. */
export function replaceFetch(): void {
  wrapMethod(globalThis, 'fetch', ({ live }, { args, original }) => {
    if (live === undefined) return rejectUse('fetch', REPLACE_FETCH);
    return (async () => live.fetch(Reflect.construct(Request, args), original, Object(args[1])))();
  });
}

/** Replaces a function that the code may not use. */
function blockedFunction(description: string): Patch {
  return () => rejectUse(description);
}

/** Synchronous reads give the same result each time, and Node.js loads modules with them. */
const SYNC_READS = /^(read|l?stat|fstat|exists|access|realpath|open|close)\w*Sync$/;

/** Blocks the functions of a module, but not its classes. */
const blockModule = (module: object, moduleName: string): Patches =>
  Object.fromEntries(
    Object.entries(module).flatMap(([name, member]) =>
      typeof member === 'function' && /^[a-z]/.test(name) && !SYNC_READS.test(name)
        ? [[name, blockedFunction(`${moduleName}.${name}`)]]
        : [],
    ),
  );

/** Loggers write to the descriptors 1 and 2. */
const writeSync: Patch = (_, descriptor, data) =>
  descriptor === 1 || descriptor === 2
    ? Buffer.byteLength(String(data))
    : rejectUse('fs.writeSync');

const writeNothing: Patch = (_, ...args) => {
  const callback = args.at(-1);
  if (typeof callback === 'function') process.nextTick(callback);
  return true;
};

const CONSOLE_METHODS = ['log', 'info', 'warn', 'error', 'debug', 'trace', 'table', 'dir'];

const IMPORT_FIRST =
  'If this is an import(), import the module at the top of the spec as well, so that it is already loaded. Otherwise pass the code a fake instead.';

/** Covers the operations for which Node.js creates no async resource. */
function watchOtherThreads(): void {
  // Test runners load modules through these channels, and would break if a message were dropped. They save `process.send`, which calls
  // `_send`.
  const channels = [
    [MessagePort.prototype, 'postMessage'],
    [process, '_send'],
  ] as const;
  for (const [owner, name] of channels.filter(([owner, name]) => name in owner))
    wrapMethod(owner, name, ({ live }, { args, original }) => {
      live?.noteMessage();
      noteRealOperation(() =>
        blockedMessage('import() or a message to another thread', IMPORT_FIRST),
      );
      return runAsChecker(() => original(...args));
    });
  // Some versions of Node.js clone through a MessageChannel.
  wrapMethod(globalThis, 'structuredClone', (_, { args: [value, ...options], original }) =>
    runAsChecker(() => {
      try {
        return original(value, ...options);
      } catch {
        return original(withoutProxies(value), ...options);
      }
    }),
  );
  replaceUnlessLive(Atomics, { waitAsync: blockedFunction('Atomics.waitAsync') });
}

/** Copies arrays and plain objects. The rows of a `FakeTable` are proxies, which `structuredClone` rejects. */
function withoutProxies(value: unknown, copies = new Map<unknown, object>()): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return value;
  const cached = copies.get(value);
  if (cached !== undefined) return cached;
  const copy = Array.isArray(value) ? [] : {};
  copies.set(value, copy);
  for (const [key, child] of Object.entries(value))
    Reflect.set(copy, key, withoutProxies(child, copies));
  return copy;
}
