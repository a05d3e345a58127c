import { ModelError } from '../../language/errors.ts';
import { withCallsAllowed } from '../../language/purity/forbidden-calls.ts';
import {
  replaceClockFunctions,
  replaceClockObjects,
} from '../../language/sources/clock-functions.ts';
import { replaceRandomFunctions } from '../../language/sources/random-functions.ts';
import { releaseStorages } from './async-context.ts';
import { blockIo, replaceFetch } from './blocked-io.ts';
import { replaceProcess } from './node-process.ts';
import { isReplaced, replaceIn, replaceProperty } from './patch.ts';
import { replaceProcessEvents, watchListeners } from './process-events.ts';
import { builtIn, shared } from './shared.ts';
import { watchSqlite } from './sqlite-files.ts';
import { replaceTimers } from './timer-functions.ts';
import { replaceWebCrypto } from './web-crypto.ts';

// Installs the replacements for timers, the clock, random numbers, I/O and process events, through which Holds controls async code. A
// replaced global behaves as before unless Holds is running code, so none is ever restored.

/** Vitest, Jest and Sinon mark their fake timers in this way. They would undo a replacement when they are uninstalled. */
const hasFakeTimers = (): boolean => 'clock' in setTimeout;

/** Replaces the functions that modules save when they are loaded, as in `promisify(setTimeout)`. Call it before the user's modules load. */
export function replaceSavedFunctions(): void {
  watchListeners();
  replaceFetch();
  watchSqlite();
  replaceProcess();
  if (hasFakeTimers()) return;
  replaceTimers();
  replaceClockFunctions();
  replaceRandomFunctions();
  builtIn?.('node:module').syncBuiltinESMExports();
}

/** V8 would compile in the background, without an async resource. Node.js does so itself when code first uses `Response`. */
function compileWasmSynchronously(): void {
  const wasm = Reflect.get(globalThis, 'WebAssembly');
  if (wasm === undefined) return;
  const make = (type: string, ...args: readonly unknown[]): unknown =>
    Reflect.construct(Reflect.get(wasm, type), args);
  replaceIn(wasm, {
    compile: async (_, bytes) => make('Module', bytes),
    async instantiate(_, source, imports) {
      const isBytes = ArrayBuffer.isView(source) || source instanceof ArrayBuffer;
      const module = isBytes ? make('Module', source) : source;
      const instance = make('Instance', module, imports);
      return isBytes ? { module, instance } : instance;
    },
  });
}

// `mutableRole` also replaces `Date`, but none of the other globals, so `Date` alone proves nothing.
const installation = shared('holds.globals', () => ({ isComplete: false }));

const areReplaced = (): boolean =>
  installation.isComplete && isReplaced(setTimeout) && isReplaced(Date);

/** Replaces all globals that belong to the runtime. While a test's fake timers are installed, this is left to `requireGlobals`. */
export function replaceGlobals(): void {
  if (areReplaced() || hasFakeTimers()) return;
  blockIo();
  replaceClockObjects();
  replaceProcessEvents();
  releaseStorages();
  compileWasmSynchronously();
  replaceWebCrypto();
  if (builtIn !== undefined) replaceProperty(process, 'pid', ({ host }) => host.pid);
  replaceSavedFunctions();
  installation.isComplete = true;
}

/**
 * Makes sure that the globals are replaced before code runs.
 * @throws ModelError if a test's fake timers are installed
 */
export function requireGlobals(): void {
  if (areReplaced()) return;
  if (hasFakeTimers())
    throw new ModelError(
      "setTimeout has been replaced by a test's fake timers. Holds provides its own clock, so call vi.useRealTimers() or jest.useRealTimers() before the check.",
    );
  // Reading the original functions is not an impurity of the model.
  withCallsAllowed(replaceGlobals);
}

// A test may import its spec before holds/vitest. Elsewhere, as in a service that imports a model, loading Holds must change nothing.
const TEST_RUNNERS = ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT'];
if (builtIn !== undefined && TEST_RUNNERS.some((name) => name in process.env))
  replaceSavedFunctions();
