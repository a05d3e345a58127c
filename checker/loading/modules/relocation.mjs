/** Rewrites a bundle so that each module still sees its original location, as it would if Node.js had loaded it from its own file. */

import { isBuiltin } from 'node:module';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The prefix of the name of a module that `freshModules` replaces. */
export const REPLACED_PREFIX = 'holds-replaced:';

/**
 * The lines in which esbuild names the module that follows, the placeholders of `NODE_SETTINGS`, and each `require` that is left for
 * run time, with its argument if that is a string.
 */
const MODULES_AND_PLACEHOLDERS =
  /^ *\/\/ (.+)$|\$holds(Url|Meta|Dirname|Filename)\b|(?<![\w$."'])__require\b(?![:$])(?=\("([^"]*)"\)|)/gm;

/**
 * Gives each module in a bundle its own `import.meta`, `__dirname`, `__filename` and `require`, so that it finds the files and packages
 * near it. The code needs a variable `$holdsModule`: see `module-context.cjs`. Lines keep their numbers.
 * @param inputs those of esbuild's metafile
 * @param urlOf returns the expression for the URL of a file, unless it is to be a literal
 * @param base the folder to which the paths in the bundle are relative
 */
export function relocate(code, inputs, urlOf = () => undefined, base = '.') {
  let file;
  // Unless esbuild declares this name before the first module, it belongs to a package.
  let hasRequire = false;
  return code.replaceAll(MODULES_AND_PLACEHOLDERS, (found, path, placeholder, specifier = '') => {
    if (Object.hasOwn(inputs, path)) file = resolve(base, path);
    if (path !== undefined) return found;
    hasRequire ||= file === undefined;
    if (file === undefined) return found;
    const isSameEverywhere = isBuiltin(specifier) || specifier.startsWith(REPLACED_PREFIX);
    if (placeholder === undefined && (isSameEverywhere || !hasRequire)) return found;
    const url = urlOf(file) ?? JSON.stringify(pathToFileURL(file).href);
    return VALUES[placeholder ?? 'Require'](url, file);
  });
}

const VALUES = {
  Url: (url) => url,
  Meta: (url) => `($holdsModule(${url}).meta)`,
  Require: (url) => `($holdsModule(${url}).require)`,
  Filename: (_, file) => JSON.stringify(file),
  Dirname: (_, file) => JSON.stringify(dirname(file)),
};

/** Matches esbuild's declaration of a CommonJS module. */
const COMMON_JS = /^ *\/\/ (.+)\n *var (require_[\w$]+) = __commonJS\(/gm;

/**
 * An expression that lists the CommonJS modules of a relocated bundle by path. With it, a `require` of a computed name gets the bundled
 * copy of a package and not a second one.
 */
export function commonJsModules(code) {
  const modules = code.includes('$holdsModule(') ? [...code.matchAll(COMMON_JS)] : [];
  return `{ ${modules.map(([, path, name]) => `${JSON.stringify(resolve(path))}: ${name}`).join(', ')} }`;
}
