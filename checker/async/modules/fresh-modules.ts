/**
 * Implements `freshModules`, which gives each virtual process its own copy of the user's modules, so that module-level state is not shared
 * between tasks or executions.
 */

import type { SourceMap } from 'node:module';
import { ModelError } from '../../language/errors.ts';
import type { SourceLocation } from '../../language/findings/source-location.ts';
import { useSourceMapOf } from '../../language/findings/stack.ts';
import { a, isObject, recordOf, validateArguments } from '../../language/validators.ts';
import { abortOnModelError, currentRuntime, runAsChecker } from '../runtime/runtime.ts';
import { builtIn, shared } from '../runtime/shared.ts';
import { FreshClasses } from './fresh-classes.ts';
import { processGlobals } from './process-globals.ts';
import { RecentCache } from './recent-cache.ts';

type Modules = Readonly<Record<string, object>>;

/** Evaluates a fresh copy of the modules, with the given replacements. */
type Instantiate = (replacements: Modules) => unknown;

/**
 * Loads a fresh copy of a module and everything it imports, and returns its exports. Call it inside a task, so that each process has its
 * own module-level state.
 *
 * ```ts
 * server: ({ db }) => {
 *   const url = new URL('../src/booking.ts', import.meta.url);
 *   const { book } = freshModules<typeof import('../src/booking.ts')>(url, { './db.ts': { db } });
 *   return { ann: () => book('ann'), bob: () => book('bob') };
 * }
 * ```
 *
 * @param url the file URL of the module
 * @param instead replacement exports for some of the imported modules, by package name or by path relative to `url`, as in
 * `{ './db.ts': { db } }`
 */
export function freshModules<Exports>(url: URL, instead: Modules = {}): Exports {
  validateArguments('freshModules', FRESH_MODULES, { url, instead });
  currentRuntime()?.process?.noteFreshModules();
  const names = Object.keys(instead);
  const key = [url.href, ...names].join('\n');
  const compile = () => abortOnModelError(() => runAsChecker(() => compileBundle(url, names)));
  const instantiate = compiledBundles.get(key) ?? compiledBundles.set(key, compile());
  // The caller gives the type of the module.
  return instantiate(instead) as Exports;
}

const FRESH_MODULES = {
  url: a(
    "a URL, such as new URL('../src/booking.ts', import.meta.url)",
    (value) => isObject(value) && 'href' in value,
  ),
  instead: recordOf(a("an object with the module's exports", isObject)),
};

const compiledBundles = shared('holds.modules', () => new RecentCache<Instantiate>());

/** The output of the bundler in `loading/modules/fresh-bundle.mjs`. */
interface Bundle {
  readonly error?: string;
  /** The body of a function with `PARAMETERS`, which returns the exports. */
  readonly code: string;
  readonly map: string;
  readonly files: readonly string[];
  /** The replacements that nothing imports. */
  readonly unused: readonly string[];
}

const PARAMETERS = [
  'require',
  '$holdsModule',
  '$holdsBundled',
  '__declared',
  'globalThis',
  'global',
];

/** Begins the name of a replaced module in a bundle. */
const REPLACED = 'holds-replaced:';

/** Gives each bundle its own name in stacks. */
let count = 0;

function compileBundle(url: URL, names: readonly string[]): Instantiate {
  if (builtIn === undefined) throw new ModelError('freshModules works only in Node.js.');
  const load = builtIn('node:module').createRequire(import.meta.url);
  const { moduleContexts } = load('../../loading/modules/module-context.cjs');
  const { resolve } = builtIn('node:path');
  const path = builtIn('node:url').fileURLToPath(url.href);
  const bundler = load.resolve('../../loading/modules/fresh-bundle.mjs');
  const { code, map, files } = build(bundler, path, names);
  const filename = `${path} (fresh modules ${++count})`;
  const run = builtIn('node:vm').compileFunction(code, PARAMETERS, { filename });
  useSourceMapOf(filename, locatorOf(map));
  const inputs = new Set(files);
  const classes = new FreshClasses((file) => inputs.has(resolve(file)));
  return (replacements) => {
    const required = (name: string) =>
      name.startsWith(REPLACED)
        ? { ...replacements[name.slice(REPLACED.length)], __esModule: true }
        : load(name);
    let listModules = (): object => ({});
    const contexts = moduleContexts(() => listModules());
    const useModules = (list: () => object) => {
      listModules = list;
    };
    const declared = classes.collector();
    return run(required, contexts, useModules, declared, processGlobals, processGlobals) ?? {};
  };
}

/** @throws ModelError with the bundler's message, or if a replacement has no effect */
function build(bundler: string, path: string, names: readonly string[]): Bundle {
  const { stdout, stderr, status, error } = process
    .getBuiltinModule('node:child_process')
    .spawnSync(process.execPath, [bundler, path, ...names], { maxBuffer: Infinity });
  if (status !== 0) throw new ModelError(`freshModules: the bundler failed. ${error ?? stderr}`);
  const bundle: Bundle = JSON.parse(String(stdout));
  if (bundle.error !== undefined) throw new ModelError(`freshModules: ${bundle.error}`);
  if (bundle.unused.length > 0)
    throw new ModelError(
      `freshModules: '${bundle.unused[0]}' is not imported by ${path} or by its dependencies. Give the path relative to that file.`,
    );
  return bundle;
}

/** Maps a position in a bundle to the user's file. The source map is decoded only when a stack needs it. */
function locatorOf(text: string): (line: number, column: number) => SourceLocation | undefined {
  let map: SourceMap | undefined;
  return (line, column) => {
    map ??= new (process.getBuiltinModule('node:module').SourceMap)(JSON.parse(text));
    const entry = map.findEntry(line - 1, column - 1);
    // esbuild's helpers have no source, and the map gives them the last one before.
    if (!('originalSource' in entry) || entry.generatedLine !== line - 1) return undefined;
    const file = decodeURIComponent(entry.originalSource);
    return /(^|\/)node_modules\//.test(file) ? undefined : { file, line: entry.originalLine + 1 };
  };
}
