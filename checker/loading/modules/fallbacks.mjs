/**
 * An esbuild plugin that lets real applications bundle: it handles path aliases, optional imports and native add-ons after a failed build.
 */

import { resolve, sep } from 'node:path';

/** Vite and Nx keep `paths` outside `tsconfig.json`. A file that does not exist has no effect. */
export const ROOT_TSCONFIG = {
  extends: ['./tsconfig.base.json', './tsconfig.app.json', './tsconfig.json'],
};

/** These imports run only when the code reaches them, so it may catch their failure or never need them. */
const OPTIONAL = ['require-call', 'require-resolve', 'dynamic-import'];

/** esbuild gives its errors no ids. */
const UNRESOLVED = /^Could not resolve (".*")$/;
const NO_LOADER = /^No loader is configured for "[^"]*" files: (.+)$/;

/** @param {string} string */
export const escapePattern = (string) => string.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** A filter of esbuild that matches exactly these strings. */
export const filterOf = (strings) => new RegExp(`^(${[...strings].map(escapePattern).join('|')})$`);

/** Handles the imports and files on which earlier builds have failed, although Node.js or a test runner would accept them. */
export class Fallbacks {
  #esbuild;
  #isForNode;
  #unresolved = new Set();
  /** The files that Node.js loads itself: native add-ons, and files of packages that esbuild rejects, such as sloppy-mode code. */
  #unbundled = new Set();

  constructor(esbuild, platform) {
    this.#esbuild = esbuild;
    this.#isForNode = platform === 'node';
  }

  /** Returns whether another build may get further than the one that had these errors. */
  addFor(errors) {
    const before = this.#unresolved.size + this.#unbundled.size;
    for (const { text, location } of errors) {
      const [, specifier] = UNRESOLVED.exec(text) ?? [];
      const file = resolve(NO_LOADER.exec(text)?.[1] ?? location?.file ?? '.');
      if (specifier !== undefined) this.#unresolved.add(JSON.parse(specifier));
      else if (this.#isForNode && (isInPackage(file) || file.endsWith('.node')))
        this.#unbundled.add(file);
    }
    return this.#unresolved.size + this.#unbundled.size > before;
  }

  plugin = {
    name: 'fallbacks',
    setup: (build) => {
      if (this.#unresolved.size > 0)
        build.onResolve({ filter: filterOf(this.#unresolved) }, (request) =>
          this.#resolve(build, request),
        );
      if (this.#unbundled.size > 0)
        build.onLoad({ filter: filterOf(this.#unbundled) }, () => ({
          contents: 'module.exports = $holdsModule($holdsUrl).require($holdsFilename);',
          loader: 'js',
        }));
    },
  };

  async #resolve(build, { path, importer, resolveDir, kind, pluginData }) {
    // A plugin is asking for the ordinary result.
    if (pluginData !== undefined) return undefined;
    const from = { importer, resolveDir, kind };
    if ((await build.resolve(path, { ...from, pluginData: true })).path) return undefined;
    const alias = isInPackage(importer) ? '' : await this.#resolveAlias(path, from);
    if (alias) return { path: alias };
    // The program of a command imports each spec by its absolute path.
    const isOptional = this.#isForNode && OPTIONAL.includes(kind) && resolve(path) !== path;
    return isOptional ? { external: true } : undefined;
  }

  /** Resolves an import by the `paths` of the working directory. The result is empty if they do not match. */
  async #resolveAlias(path, from) {
    let found;
    const setup = (build) =>
      build.onStart(async () => {
        found = await build.resolve(path, from);
      });
    await this.#esbuild.build({
      stdin: { contents: '' },
      write: false,
      logLevel: 'silent',
      tsconfigRaw: ROOT_TSCONFIG,
      plugins: [{ name: 'aliases', setup }],
    });
    return found.path;
  }
}

export const isInPackage = (file) => file.includes(`${sep}node_modules${sep}`);
