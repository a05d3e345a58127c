/** Tests import the checker from `dist/`, as users do. Before each run, this compiles the sources that have changed since they were built. */

import { cpSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildSync } from 'esbuild';
import type { TestProject } from 'vitest/node';

const COMPILED = /(?<!\.d)\.(tsx?|mjs)$/;
const COPIED = /\.(cjs|wasm|css)$/;

/** The AssemblyScript of the kernel, and the scripts that build the package, have no module in `dist/`. */
const NOT_BUILT = /kernel[/\\]source|commands[/\\]package|set-up-project/;

const modifiedAt = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const builtPathOf = (name: string) => join('dist', name.replace(/\.tsx?$/, '.js'));

function refreshBuild(): void {
  const edited = readdirSync('checker', { recursive: true, encoding: 'utf8' })
    .filter((name) => !NOT_BUILT.test(name))
    .filter((name) => modifiedAt(join('checker', name)) > modifiedAt(builtPathOf(name)));
  for (const name of edited.filter((one) => COPIED.test(one)))
    cpSync(join('checker', name), builtPathOf(name));
  const entryPoints = edited
    .filter((name) => COMPILED.test(name))
    .map((name) => ({ in: join('checker', name), out: builtPathOf(name) }));
  const { outputFiles } = buildSync({ entryPoints, outdir: '.', write: false, target: 'es2023' });
  for (const { path, text } of outputFiles) {
    mkdirSync(dirname(path), { recursive: true });
    const code = text.replaceAll(/(?<=["']\.[^"'\n]*)\.tsx?(?=["'])/g, '.js');
    // The bundler has added an extension of its own.
    writeFileSync(path.replace(/\.js$/, ''), code);
  }
}

export function setup(project: TestProject): void {
  refreshBuild();
  project.onTestsRerun(refreshBuild);
}
