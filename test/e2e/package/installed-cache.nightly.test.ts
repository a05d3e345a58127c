// The cache of bundles in a project that has Holds as a package. Each test makes sure that the bundle is cached, and then changes a source.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';

const HOLDS = 'node_modules/holds/dist';

let root = '';
const inProject = (path: string) => join(root, 'project', path);

function write(path: string, text: string) {
  mkdirSync(dirname(inProject(path)), { recursive: true });
  writeFileSync(inProject(path), text);
}

function link(path: string, target: string) {
  mkdirSync(dirname(inProject(path)), { recursive: true });
  rmSync(inProject(path), { recursive: true, force: true });
  symlinkSync(inProject(target), inProject(path));
}

function writePackage(path: string, value: string) {
  write(`${path}/package.json`, '{}');
  write(`${path}/index.js`, `module.exports = ${value};`);
}

/** The package has the real launcher and loader. Its command only loads the specs, and prints its version and their values. */
const writeCommand = (version: number) =>
  write(
    `${HOLDS}/commands/cli/node.js`,
    `export async function runHere(_, modules) {
      for (const load of Object.values(modules)) console.log(${version}, (await load()).value);
    }`,
  );

const specIs = (from: string, path = 'specs/spec.ts') =>
  write(path, `import imported from '${from}';\nexport const value = imported;\n`);

const linkPackage = (name: string) =>
  symlinkSync(resolve('node_modules', name), inProject(`node_modules/${name}`));

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'holds-')));
  for (const path of ['loading', 'commands/cli/holds.mjs'])
    cpSync(resolve('checker', path), inProject(`${HOLDS}/${path}`), { recursive: true });
  for (const name of ['index.d.ts', 'index.js']) write(`${HOLDS}/${name}`, '');
  cpSync('package.json', inProject('node_modules/holds/package.json'));
  writeCommand(1);
  for (const name of ['immutable', 'acorn', 'esbuild', 'get-tsconfig']) linkPackage(name);
  write('package.json', '{}');
  write('models/model.ts', `export default 'old';`);
  specIs('../models/model.js');
});

afterEach(() => rmSync(root, { recursive: true }));

function check(): string {
  const launcher = inProject(`${HOLDS}/commands/cli/holds.mjs`);
  const options = { cwd: inProject('.'), encoding: 'utf8' } as const;
  const { stdout, stderr } = spawnSync(process.execPath, [launcher, 'check'], options);
  return (stdout + stderr).trim();
}

/** Runs the command once the files are old enough for the cache. */
async function checkSettled(): Promise<string> {
  await setTimeout(1200);
  return check();
}

/** Runs the command twice, the second time without the bundler. */
async function expectCached(output = '1 old') {
  expect(await checkSettled()).toBe(output);
  rmSync(inProject('node_modules/esbuild'));
  expect(check()).toBe(output);
  linkPackage('esbuild');
}

test('an edited module is read again, even if its size and its time are the same', async () => {
  await expectCached();
  const { atime, mtime } = statSync(inProject('models/model.ts'));
  write('models/model.ts', `export default 'new';`);
  utimesSync(inProject('models/model.ts'), atime, mtime);
  expect(check()).toBe('1 new');
});

test('a module that an older file has replaced is read again, and a deleted one is missed', async () => {
  write('models/spare.ts', `export default 'new';`);
  await expectCached();
  renameSync(inProject('models/spare.ts'), inProject('models/model.ts'));
  await expectCached('1 new');
  rmSync(inProject('models/model.ts'));
  expect(check()).toContain('Could not resolve "../models/model.js"');
});

test.each([
  ['../models/model.js', 'models/model.js'],
  ['../models/model', 'models/model.tsx'],
  ['../models', 'models.ts'],
])('an import of %s finds a new file %s', async (from, file) => {
  write('models/index.ts', `export default 'old';`);
  specIs(from);
  await expectCached();
  write(file, `export default 'new';`);
  expect(check()).toBe('1 new');
});

test('an import with a computed name finds a new file', async () => {
  const load = `(name) => import('../models/' + name + '.ts')`;
  write(
    'specs/spec.ts',
    `const load = ${load};
    export let value = 'old';
    try { value = (await load('other')).default; } catch {}`,
  );
  expect(await checkSettled()).toBe('1 old');
  write('models/other.ts', `export default 'new';`);
  expect(check()).toBe('1 new');
});

test('a spec that is a link is read again if the link changes', async () => {
  for (const value of ['old', 'new']) write(`${value}.ts`, `export const value = '${value}';`);
  link('specs/spec.ts', 'old.ts');
  expect(await checkSettled()).toBe('1 old');
  link('specs/spec.ts', 'new.ts');
  expect(check()).toBe('1 new');
});

test('a package is read again if it is upgraded, or if a nearer one is installed', async () => {
  // To a first run, creating this folder looks as if a nearer package had just been deleted, so it would cache nothing.
  mkdirSync(inProject('node_modules/.cache'));
  writePackage('../node_modules/dep', `'old'`);
  specIs('dep');
  await expectCached();
  writePackage('../node_modules/dep', `'new'`);
  await expectCached('1 new');
  writePackage('node_modules/dep', `'nearer'`);
  expect(check()).toBe('1 nearer');
});

test('a package is read again if an upgrade changes only its entry point', async () => {
  for (const value of ['old', 'new']) writePackage(`node_modules/dep/${value}`, `'${value}'`);
  write('node_modules/dep/package.json', '{ "main": "old/index.js" }');
  specIs('dep');
  await expectCached();
  write('node_modules/dep/package.json', '{ "main": "new/index.js" }');
  expect(check()).toBe('1 new');
});

// pnpm upgrades a package by changing a link, and keeps the old version.
test.each(['node_modules/dep', 'node_modules/.pnpm/dep/node_modules/inner'])(
  'a package is read again if the link %s changes',
  async (path) => {
    const inStore = (name: string) => `node_modules/.pnpm/${name}/node_modules/${name}`;
    writePackage(inStore('dep'), `require('inner')`);
    for (const value of ['old', 'new']) writePackage(inStore(value), `'${value}'`);
    link('node_modules/dep', inStore('dep'));
    link('node_modules/.pnpm/dep/node_modules/inner', inStore('old'));
    specIs('dep');
    await expectCached();
    link(path, inStore('new'));
    expect(check()).toBe('1 new');
  },
);

test('an upgrade of Holds takes effect, in its command and in its bundler', async () => {
  await expectCached();
  writeCommand(2);
  await expectCached('2 old');
  const bundler = `${HOLDS}/loading/modules/program-bundle.mjs`;
  write(
    bundler,
    readFileSync(inProject(bundler), 'utf8').replace('"use strict";', 'console.log(3);'),
  );
  expect(check()).toBe('3\n3\n2 old');
});

test.each([
  ['of the project', 'tsconfig.json', '{}'],
  ['above the project', '../tsconfig.json', undefined],
  ['that another extends', 'base.json', '{ "extends": "./base.json" }'],
])('a change to the compiler settings %s takes effect', async (_, path, own) => {
  const defineFields = (useDefineForClassFields: boolean) =>
    write(path, JSON.stringify({ compilerOptions: { useDefineForClassFields } }));
  if (own !== undefined) write('tsconfig.json', own);
  write('models/model.ts', 'export default Object.keys(new (class { field?: number })()).length;');
  defineFields(true);
  expect(await checkSettled()).toBe('1 1');
  defineFields(false);
  expect(check()).toBe('1 0');
});
