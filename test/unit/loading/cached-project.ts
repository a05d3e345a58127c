// A project for the caches of the command. The launcher and the loader are real, but Holds itself only prints its version and the values of the specs.
import { spawn } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';
import { expect } from 'vitest';
import { ended, folder, offlineEnv } from '../commands/cli/started.ts';

export const LAYOUTS = {
  'a clone': { holds: 'checker', type: 'ts' },
  'an installed project': { holds: 'node_modules/holds/dist', type: 'js' },
};

export const CACHE = 'node_modules/.cache/holds';

export let project = '';
export let layout = LAYOUTS['a clone'];

export function write(path: string, text: string): void {
  mkdirSync(dirname(join(project, path)), { recursive: true });
  writeFileSync(join(project, path), text);
}

export const writeHolds = (version: number) =>
  write(`${layout.holds}/version.${layout.type}`, `export const version = ${version};`);
const writeHelper = (version: number) => write('helper.ts', `export default ${version};`);
const writePackage = (version: number) =>
  write('node_modules/dep/index.js', `module.exports = ${version};`);
export const writeSpec = (version: number) =>
  write(
    'specs/one.ts',
    `import { version } from '../${layout.holds}/index.${layout.type}';
    import dep from 'dep';
    import helper from '../helper.ts';
    export const text = \`spec ${version}, helper \${helper}, package \${dep}, Holds \${version}\`;`,
  );

export function createProject(chosen: typeof layout): void {
  layout = chosen;
  const { holds, type } = layout;
  project = realpathSync(mkdtempSync(join(folder, 'cached-')));
  for (const path of ['loading', 'commands/cli/holds.mjs', '../package.json'])
    cpSync(resolve('checker', path), join(project, holds, path), { recursive: true });
  if (type === 'js') {
    write(`${holds}/index.d.ts`, '');
    write('package.json', '{}');
  }
  write(`${holds}/index.${type}`, `export { version } from './version.${type}';`);
  write(
    `${holds}/commands/cli/node.${type}`,
    `export const runHere = async (_, modules) => console.log((await modules['specs/one.ts']()).text);`,
  );
  write('node_modules/dep/package.json', '{}');
  for (const writeOne of [writeHolds, writeHelper, writePackage, writeSpec]) writeOne(1);
  for (const name of ['immutable', 'acorn', 'esbuild', 'get-tsconfig'])
    symlinkSync(resolve('node_modules', name), join(project, 'node_modules', name));
  // Files that are less than a second old are not cached.
  write('later.cjs', 'const { now } = Date; Date.now = () => now() + 10_000;');
}

export const check = (...options: readonly string[]) => checkIn(project, ...options);

export async function checkIn(cwd: string, ...options: readonly string[]): Promise<string> {
  const launcher = join(project, layout.holds, 'commands/cli/holds.mjs');
  const args = [`--require=${join(project, 'later.cjs')}`, ...options, launcher];
  const { code, out, err } = await ended(spawn(process.execPath, args, { cwd, env: offlineEnv() }));
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return out.trim();
}

export const cachedFiles = () =>
  readdirSync(join(project, CACHE)).map((name) => join(project, CACHE, name));

/** Runs the command, and returns its output and the extensions of the files that it has written to the cache. */
export async function checkAndWrites(): Promise<readonly string[]> {
  const before = new Map(cachedFiles().map((file) => [file, statSync(file).ino]));
  const out = await check();
  const written = cachedFiles().filter((file) => statSync(file).ino !== before.get(file));
  return [out, ...written.map(extname).sort()];
}

export const ORIGINAL = 'spec 1, helper 1, package 1, Holds 1';

/** Expects each kind of change to be noticed, and to rebuild only one of the bundles. */
export async function expectChangesToShow(): Promise<void> {
  expect(await check()).toBe(ORIGINAL);
  expect(cachedFiles().map(extname).sort()).toEqual(['.bundle', '.bundle', '.mts', '.v8', '.v8']);
  expect(await checkAndWrites()).toEqual([ORIGINAL]);
  for (const [edit, out] of [
    [writeSpec, 'spec 2, helper 1, package 1, Holds 1'],
    [writeHelper, 'spec 2, helper 2, package 1, Holds 1'],
    [writePackage, 'spec 2, helper 2, package 2, Holds 1'],
    [writeHolds, 'spec 2, helper 2, package 2, Holds 2'],
  ] as const) {
    edit(2);
    expect(await checkAndWrites()).toEqual([out, '.bundle', '.v8']);
  }
}
