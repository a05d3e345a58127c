// The caches of the command. The launcher and the loader are real, but Holds itself only prints its version and the values of the specs.
import { spawn } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { beforeEach, describe, expect, test } from 'vitest';
import { ended, folder, offlineEnv } from '../commands/cli/started.ts';

const LAYOUTS = {
  'a clone': { holds: 'checker', type: 'ts' },
  'an installed project': { holds: 'node_modules/holds/dist', type: 'js' },
};

const CACHE = 'node_modules/.cache/holds';

let project = '';
let layout = LAYOUTS['a clone'];

function write(path: string, text: string): void {
  mkdirSync(dirname(join(project, path)), { recursive: true });
  writeFileSync(join(project, path), text);
}

const writeHolds = (version: number) =>
  write(`${layout.holds}/version.${layout.type}`, `export const version = ${version};`);
const writeHelper = (version: number) => write('helper.ts', `export default ${version};`);
const writePackage = (version: number) =>
  write('node_modules/dep/index.js', `module.exports = ${version};`);
const writeSpec = (version: number) =>
  write(
    'specs/one.ts',
    `import { version } from '../${layout.holds}/index.${layout.type}';
    import dep from 'dep';
    import helper from '../helper.ts';
    export const text = \`spec ${version}, helper \${helper}, package \${dep}, Holds \${version}\`;`,
  );

function createProject(chosen: typeof layout): void {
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

const check = (...options: readonly string[]) => checkIn(project, ...options);

async function checkIn(cwd: string, ...options: readonly string[]): Promise<string> {
  const launcher = join(project, layout.holds, 'commands/cli/holds.mjs');
  const args = [`--require=${join(project, 'later.cjs')}`, ...options, launcher];
  const { code, out, err } = await ended(spawn(process.execPath, args, { cwd, env: offlineEnv() }));
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return out.trim();
}

const cachedFiles = () =>
  readdirSync(join(project, CACHE)).map((name) => join(project, CACHE, name));

/** Runs the command, and returns its output and the extensions of the files that it has written to the cache. */
async function checkAndWrites(): Promise<readonly string[]> {
  const before = new Map(cachedFiles().map((file) => [file, statSync(file).ino]));
  const out = await check();
  const written = cachedFiles().filter((file) => statSync(file).ino !== before.get(file));
  return [out, ...written.map(extname).sort()];
}

const ORIGINAL = 'spec 1, helper 1, package 1, Holds 1';

test.each(Object.entries(LAYOUTS))(
  'in %s, each change is noticed, and rebuilds only one of the bundles',
  async (_, chosen) => {
    createProject(chosen);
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
  },
);

test('projects that use the sources of a clone share its bundle of Holds, and notice a change to it', async () => {
  createProject(LAYOUTS['a clone']);
  write('other/package.json', '{}');
  write('other/node_modules/.keep', '');
  write('other/specs/one.ts', `export { version as text } from '../../checker/index.ts';`);
  const other = join(project, 'other');
  await check();
  expect(await checkIn(other)).toBe('1');
  expect(readdirSync(join(other, CACHE)).map(extname).sort()).toEqual(['.bundle', '.mts', '.v8']);
  writeHolds(2);
  expect(await checkIn(other)).toBe('2');
});

describe('the cache', () => {
  beforeEach(() => createProject(LAYOUTS['an installed project']));

  test('is filled by the first command, although that creates a folder in node_modules', async () => {
    write(`${layout.holds}/version.js`, `import 'immutable'; export const version = 1;`);
    write('later.cjs', '');
    await setTimeout(1200);
    await check();
    expect(await checkAndWrites()).toEqual([ORIGINAL]);
  });

  test('is filled by two commands at once', async () => {
    expect(await Promise.all([check(), check()])).toEqual([ORIGINAL, ORIGINAL]);
    expect(await checkAndWrites()).toEqual([ORIGINAL]);
  });

  test('is replaced if it is damaged', async () => {
    await check();
    for (const file of cachedFiles()) {
      const bytes = readFileSync(file);
      writeFileSync(file, bytes.fill(7, bytes.length - 100));
    }
    expect(await checkAndWrites()).toEqual([ORIGINAL, '.bundle', '.bundle', '.mts', '.v8', '.v8']);
  });

  test('does not hide a change if it is read-only, or cannot be created', async () => {
    await check();
    // The permissions of files do not restrict an administrator.
    write(
      'read-only.cjs',
      `for (const name of ['writeFileSync', 'utimesSync', 'renameSync'])
        require('node:fs')[name] = () => { throw new Error('EROFS'); };`,
    );
    writeSpec(2);
    writeHolds(2);
    const edited = 'spec 2, helper 1, package 1, Holds 2';
    expect(await check('--require=./read-only.cjs')).toBe(edited);
    rmSync(join(project, CACHE), { recursive: true });
    write(CACHE, 'not a folder');
    expect(await check()).toBe(edited);
  });

  test('loses the files that are no longer used', async () => {
    const setAge = (file: string, days: number) => {
      const time = new Date(Date.now() - days * 86_400_000);
      utimesSync(file, time, time);
    };
    await check();
    const used = cachedFiles();
    for (const file of used) setAge(file, 8);
    await check();
    const ages = { 'old.bundle': 8, 'recent.bundle': 6, 'former.mts.bytecode': 1 };
    for (const [name, days] of Object.entries(ages)) {
      write(`${CACHE}/${name}`, '');
      setAge(join(project, CACHE, name), days);
    }
    writeSpec(2);
    expect((await checkAndWrites()).slice(1)).toEqual(['.bundle', '.v8']);
    expect(cachedFiles()).toEqual([...used, join(project, CACHE, 'recent.bundle')]);
  });
});
