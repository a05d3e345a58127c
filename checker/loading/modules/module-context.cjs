const { createRequire, isBuiltin } = require('node:module');
const { dirname } = require('node:path');
const { fileURLToPath, pathToFileURL } = require('node:url');

/**
 * Run-time support for bundles, so that a bundled module can still find the files and packages near its source. Returns the function
 * `$holdsModule`, which gives a module its own `import.meta` and `require`: see `relocation.mjs`.
 * @param bundled returns the functions that load the CommonJS modules of the bundle, by path
 */
exports.moduleContexts = (bundled) => {
  const contexts = new Map();
  return (url) => {
    if (!contexts.has(url)) contexts.set(url, contextOf(url, bundled));
    return contexts.get(url);
  };
};

function contextOf(url, bundled) {
  const filename = fileURLToPath(url);
  const load = createRequire(url);
  const resolve = (name) => {
    // `import()` also accepts a URL.
    const path = String(name).startsWith('file:') ? fileURLToPath(name) : name;
    try {
      return load.resolve(path);
    } catch (error) {
      // The worker of a queue lacks the project's folder, but may have the package beside Holds.
      return resolveBesideHolds(path, error);
    }
  };
  const requireModule = (name) => {
    const path = resolve(name);
    // A file that is left to Node.js requires itself.
    const copy = path === filename ? undefined : bundled()[path];
    return copy === undefined ? load(path) : copy();
  };
  const urlOf = (name) => {
    if (/^\.{0,2}\//.test(name)) return new URL(name, url).href;
    return isBuiltin(name) ? name.replace(/^(node:)?/, 'node:') : pathToFileURL(resolve(name)).href;
  };
  return {
    require: Object.assign(requireModule, load),
    meta: { url, filename, dirname: dirname(filename), resolve: urlOf, env: process.env },
  };
}

function resolveBesideHolds(name, error) {
  try {
    if (!name.startsWith('.')) return require.resolve(name);
  } catch {
    // The first error is more useful, since it names the importing module.
  }
  throw error;
}
