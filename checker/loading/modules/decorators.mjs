/** Supports `emitDecoratorMetadata` in the user's application, by compiling decorated files with TypeScript instead of esbuild. */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join, parse, resolve } from 'node:path';
import { filterOf } from './fallbacks.mjs';

/** The lines in which esbuild names the module that follows, and its calls of experimental decorators. */
const MODULES_AND_DECORATORS = /^ *\/\/ (.+)$|\b__decorateClass\(/gm;

/** Makes any project emit one ES module for each file, whatever its type errors. */
const EMIT_OPTIONS = {
  noEmit: false,
  noEmitOnError: false,
  noCheck: true,
  emitDeclarationOnly: false,
  declaration: false,
  declarationMap: false,
  declarationDir: null,
  composite: false,
  incremental: false,
  tsBuildInfoFile: null,
  importHelpers: false,
  sourceMap: true,
  inlineSourceMap: false,
  module: 'preserve',
  moduleResolution: 'bundler',
  types: [],
};

/**
 * Compiles the files that have experimental decorators with the project's own TypeScript. Dependency injection and ORMs need
 * `emitDecoratorMetadata`, which esbuild cannot support because it does not know the types.
 */
export class Decorators {
  /** The files that the compiler has seen. */
  #visited = new Set();
  /** The code of those that have metadata, by path. */
  #compiled = new Map();

  /**
   * Compiles the decorated files of a bundle, and returns whether it must be built again.
   * @throws an error in the form of a BuildFailure, if the metadata is needed and cannot be emitted
   */
  compileFor(result) {
    const before = this.#compiled.size;
    const files = decoratedFiles(result).filter((file) => !this.#visited.has(file));
    for (const tsconfig of new Set(files.flatMap((file) => nearestTsconfig(file) ?? []))) {
      const isInProject = (file) => nearestTsconfig(file) === tsconfig;
      for (const [file, code] of compile(tsconfig, files.filter(isInProject))) {
        if (!isInProject(file)) continue;
        this.#visited.add(file);
        if (code.includes('__metadata(')) this.#compiled.set(file, code);
      }
    }
    return this.#compiled.size > before;
  }

  plugin = {
    name: 'decorators',
    setup: (build) => {
      if (this.#compiled.size > 0)
        build.onLoad({ filter: filterOf(this.#compiled.keys()) }, ({ path }) => ({
          contents: this.#compiled.get(path),
          loader: 'js',
        }));
    },
  };
}

function decoratedFiles({ outputFiles, metafile: { inputs } }) {
  const { text } = outputFiles.find(({ path }) => path.endsWith('.js'));
  if (!text.includes('var __decorateClass')) return [];
  const files = new Set();
  let module = '';
  for (const [, path] of text.matchAll(MODULES_AND_DECORATORS)) {
    if (path === undefined && /\.[cm]?ts$/.test(module)) files.add(resolve(module));
    if (Object.hasOwn(inputs, path)) module = path;
  }
  return [...files];
}

/** The candidate paths of a file's `tsconfig.json`, nearest first. */
export function tsconfigCandidates(file) {
  const folder = dirname(file);
  return folder === file ? [] : [join(folder, 'tsconfig.json'), ...tsconfigCandidates(folder)];
}

const nearestTsconfig = (file) => tsconfigCandidates(file).find((path) => existsSync(path));

/** Returns the paths and the compiled code of some files and of those that they import. */
function compile(tsconfig, files) {
  const compiler = compilerFor(tsconfig);
  if (compiler === undefined)
    return withoutMetadata(tsconfig, files, 'Install the package typescript');
  const folder = mkdtempSync(join(tmpdir(), 'holds-'));
  try {
    const [project, outDir] = [join(folder, 'tsconfig.json'), join(folder, 'out')];
    const { root } = parse(tsconfig);
    const compilerOptions = { ...EMIT_OPTIONS, outDir, rootDir: root };
    const settings = { extends: tsconfig, compilerOptions, files, include: [] };
    writeFileSync(project, JSON.stringify(settings));
    const { stdout, stderr } = spawnSync(process.execPath, [compiler, '-p', project]);
    if (!existsSync(outDir))
      return withoutMetadata(tsconfig, files, `It failed: ${`${stdout}${stderr}`.trim()}`);
    return readdirSync(outDir, { recursive: true })
      .filter((name) => /\.[cm]?js$/.test(name))
      .map((name) => withSourceMap(join(outDir, name), join(root, name.replace(/js$/, 'ts'))));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The command line is the only interface that all versions of TypeScript have. */
function compilerFor(tsconfig) {
  try {
    return join(createRequire(tsconfig).resolve('typescript/package.json'), '../bin/tsc');
  } catch {
    return undefined;
  }
}

/** Without a compiler, esbuild's code is good enough unless the project asks for metadata. */
function withoutMetadata(tsconfig, files, remedy) {
  const lines = readFileSync(tsconfig, 'utf8').split('\n');
  const line = lines.findIndex((text) => /^[^/]*"emitDecoratorMetadata"\s*:\s*true/.test(text)) + 1;
  if (line === 0) return [];
  const text = `emitDecoratorMetadata in ${tsconfig}:${line} needs the project's TypeScript compiler. ${remedy}`;
  const errors = files.map((file) => ({ text, location: { file } }));
  throw Object.assign(new Error(text), { errors });
}

/** esbuild combines an inline source map with its own. */
function withSourceMap(output, file) {
  const { mappings } = JSON.parse(readFileSync(`${output}.map`, 'utf8'));
  const sources = [encodeURIComponent(basename(file))];
  const map = btoa(JSON.stringify({ version: 3, sources, names: [], mappings }));
  const code = readFileSync(output, 'utf8').replace(/^\/\/# sourceMappingURL=.*/m, '');
  return [file, `${code}\n//# sourceMappingURL=data:application/json;base64,${map}`];
}
