/** The one entry point to esbuild, shared by the bundles for commands, for the explorer's page and for `freshModules`. */

import { createRequire } from 'node:module';
import { Decorators } from './decorators.mjs';
import { Fallbacks } from './fallbacks.mjs';

/** As a CommonJS module, esbuild loads faster. */
export const esbuild = createRequire(import.meta.url)('esbuild');

/** esbuild knows extensions only in lower case. */
const UPPER_CASE = {
  '.TS': 'ts',
  '.MTS': 'ts',
  '.CTS': 'ts',
  '.TSX': 'tsx',
  '.JS': 'js',
  '.MJS': 'js',
};

/**
 * Bundles an application so that it behaves as under Node.js or a test runner. Each file is compiled by its nearest `tsconfig.json`. Most
 * programs take one build. If a build shows something that esbuild cannot handle, the next one has a plugin for it.
 * @param settings those of esbuild, with `metafile: true` and `write: false`
 * @returns the result of esbuild, and in `isSingleBuild` whether one build was enough
 * @throws BuildFailure with the location of each error
 */
export async function buildModules(settings) {
  const fallbacks = new Fallbacks(esbuild, settings.platform);
  const decorators = new Decorators();
  for (let isSingleBuild = true; ; isSingleBuild = false) {
    const plugins = [...(settings.plugins ?? []), fallbacks.plugin, decorators.plugin];
    try {
      const result = await esbuild.build({ ...settings, plugins, loader: UPPER_CASE });
      if (!decorators.compileFor(result)) return { ...result, isSingleBuild };
    } catch (error) {
      if (!Array.isArray(error.errors) || !fallbacks.addFor(error.errors)) throw error;
    }
  }
}

/** The settings of every bundle that runs in Node.js. `relocate` must be applied to its code. */
export const NODE_SETTINGS = {
  bundle: true,
  write: false,
  metafile: true,
  sourcemap: 'external',
  sourcesContent: false,
  // Nothing is written, but the paths in the source map are relative to this file.
  outfile: 'script.js',
  logLevel: 'silent',
  platform: 'node',
  // Without a list, esbuild adds the condition `module`, which Node.js does not have. This one keeps `require('holds')` from adding a
  // second copy of Holds.
  conditions: ['holds-bundle'],
  keepNames: true,
  // A script has no module loader, so import() becomes require().
  // `using` needs Node.js 24. It is compiled away on every version, so that the digests of properties agree.
  supported: { 'dynamic-import': false, using: false },
  define: {
    'import.meta.url': '$holdsUrl',
    'import.meta': '$holdsMeta',
    __dirname: '$holdsDirname',
    __filename: '$holdsFilename',
  },
};
