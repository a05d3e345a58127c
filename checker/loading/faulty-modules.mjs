/** Bundles a program in which some of the user's modules do not compile, so that one broken spec does not prevent checking the others. */

import { readFileSync, realpathSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { encodingFlaw } from './encoding.mjs';
import { refuseMisread } from './misread-modules.mjs';
import { buildProgram } from './modules/program-bundle.mjs';
import { scriptFrom } from './script-text.mjs';

const CHECKER = fileURLToPath(new URL('../', import.meta.url));

/**
 * Bundles a program, replacing each broken module by one that throws its error when it is loaded.
 * @param known errors that are already known, in the form of a BuildFailure's
 * @returns the script and its source files; or errors instead of the script, if the main module or Holds itself is broken
 */
export async function bundleDespiteFaults(program, known = []) {
  const file = realpathSync(program);
  /** The error message of each broken module, by path. */
  const faults = new Map();
  const leaveOut = (error) => {
    const module = moduleOf(error, file);
    const isNeeded = module === undefined || module === file || module.startsWith(CHECKER);
    if (!isNeeded && !faults.has(module)) faults.set(module, messageOf(module, error));
  };
  known.forEach(leaveOut);
  for (;;) {
    const before = faults.size;
    const { script, errors = [], files = [] } = await bundleWithout(faults, file);
    errors.forEach(leaveOut);
    // Some errors are found only when all modules can be read.
    if (faults.size === before) return { script, errors, files: [...faults.keys(), ...files] };
  }
}

async function bundleWithout(faults, file) {
  const plugin = { name: 'faulty modules', setup: (build) => replace(build, faults) };
  const plugins = faults.size === 0 ? [] : [plugin];
  try {
    const result = await buildProgram(file, plugins);
    refuseMisread(result, faults);
    return { script: scriptFrom(result), files: Object.keys(result.metafile.inputs) };
  } catch (error) {
    if (!Array.isArray(error.errors)) throw error;
    return { errors: error.errors };
  }
}

/** The path of the module that an error belongs to. If the main module imports a file that cannot be read, this is the imported path. */
function moduleOf({ location }, program) {
  if (!location) return undefined;
  const path = resolve(location.file);
  if (path !== program) return path;
  // Columns are counted in bytes.
  const { lineText, column, length } = location;
  const imported = Buffer.from(lineText).toString('utf8', column, column + length);
  return imported.startsWith('"') ? JSON.parse(imported) : path;
}

function messageOf(module, { text, location }) {
  const flaw = flawOf(module);
  if (flaw !== undefined) return flaw;
  const path = relative('.', module).replaceAll(sep, '/');
  const hasPlace = resolve(location.file) === module && location.line !== undefined;
  return hasPlace
    ? `${text}\n  ${path}:${location.line}:${location.column + 1}: ${location.lineText.trim()}`
    : text;
}

function flawOf(module) {
  try {
    return encodingFlaw(readFileSync(module));
  } catch {
    return undefined;
  }
}

/** Broken modules get their own namespace, where `"type": "module"` in a package.json does not apply. */
const FAULTY = 'faulty';

function replace(build, faults) {
  const faulty = (path) => ({
    // The colon changes the extension, since the bundler allows no CommonJS in a file that ends with .mjs.
    path: `${relative('.', path).replaceAll(sep, '/')}:`,
    namespace: FAULTY,
    pluginData: faults.get(path),
  });
  build.onResolve({ filter: /./ }, async ({ path, pluginData, ...from }) => {
    if (faults.has(path)) return faulty(path);
    // A plugin is asking for the ordinary result.
    if (pluginData !== undefined) return undefined;
    const { importer, resolveDir, kind } = from;
    const found = await build.resolve(path, { importer, resolveDir, kind, pluginData: FAULTY });
    return faults.has(found.path) ? faulty(found.path) : undefined;
  });
  build.onLoad({ filter: /./, namespace: FAULTY }, ({ pluginData }) => {
    // The stub is CommonJS, so that the bundler does not check its exports.
    const contents = `module.exports = {}; throw new Error(${JSON.stringify(pluginData)});`;
    return { contents, loader: 'js' };
  });
}
