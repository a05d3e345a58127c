/**
 * Bundles a command, together with Holds and the user's specs, into a single cached script. Threads and child processes run this script,
 * since functions cannot be sent to them.
 */

import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ScriptCache } from './script-cache.mjs';
import { validateBundle } from './validate-bundle.mjs';

const PROJECT = fileURLToPath(new URL('../../', import.meta.url));
const CACHE = join('node_modules', '.cache', 'holds');
const load = createRequire(import.meta.url);

/** The command writes its main module into the cache folder of the user's project, and its bundle is cached there too. */
const isInCache = (file) => dirname(file).endsWith(sep + CACHE);
const cacheOf = (file) => new ScriptCache(isInCache(file) ? dirname(file) : join(PROJECT, CACHE));

/** The files of the bundler itself, which invalidate the cache when they change. */
const bundlerFiles = (folder = fileURLToPath(new URL('.', import.meta.url))) =>
  readdirSync(folder, { recursive: true })
    .filter((name) => name.endsWith('.mjs'))
    .map((name) => join(folder, name));

/**
 * Returns the bundled script of a TypeScript program. Loading the 350 modules of a command one by one takes four times as long.
 * @param file the path of its main module
 * @throws BuildFailure with the location of the error, if a module cannot be parsed or found
 */
export const scriptOf = async (file) => cacheOf(file).find(file) ?? (await bundle(file));

async function bundle(file) {
  const { scriptFrom } = await import('./finish-script.mjs');
  const { buildProgram } = await import('./modules/program-bundle.mjs');
  const startedAt = Date.now();
  const result = await buildProgram(file);
  validateBundle(result);
  const script = scriptFrom(result);
  const sources = result.isSingleBuild ? await sourcesOf(file, result.metafile.inputs) : undefined;
  if (sources === undefined) return script;
  const files = [...sources.files, ...bundlerFiles(), load.resolve('esbuild/package.json')];
  cacheOf(file).store(file, script, files, startedAt, sources.lookupPaths);
  return script;
}

/**
 * The source files of a program, and the paths that decide how its imports resolve; undefined if it cannot be cached. Programs outside the
 * cache folder and the repository, such as those of tests, are not cached, because their entries would never be removed.
 */
async function sourcesOf(program, inputs) {
  if (!(isInCache(program) || program.startsWith(PROJECT)) || realpathSync(program) !== program)
    return undefined;
  const { BUILT_IN } = await import('./modules/program-bundle.mjs');
  const { lookupPathsOf } = await import('./modules/lookup-paths.mjs');
  const paths = Object.keys(inputs).filter((path) => !path.startsWith(BUILT_IN));
  // esbuild gives paths relative to the working directory.
  const files = paths.map((path) => resolve(path));
  const lookupPaths = paths.flatMap((path) =>
    inputs[path].imports.flatMap((imported) => lookupPathsOf(resolve(path), imported)),
  );
  if (lookupPaths.includes(undefined) || !files.every(existsSync)) return undefined;
  // The command has just written its main module, whose name contains a digest of its source.
  return { files: files.filter((file) => !isInCache(file)), lookupPaths };
}
