import { readdirSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { extname, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { beforeEach, describe, expect, test } from 'vitest';
import {
  CACHE,
  cachedFiles,
  check,
  checkAndWrites,
  checkIn,
  createProject,
  expectChangesToShow,
  LAYOUTS,
  layout,
  ORIGINAL,
  project,
  write,
  writeHolds,
  writeSpec,
} from './cached-project.ts';

test('the command of a clone notices each change', async () => {
  createProject(LAYOUTS['a clone']);
  await expectChangesToShow();
});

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

describe('the command notices', () => {
  beforeEach(() => createProject(LAYOUTS['an installed project']));

  function link(path: string, target: string): void {
    rmSync(join(project, path), { recursive: true, force: true });
    symlinkSync(join(project, target), join(project, path));
  }

  async function expectNewAfter(change: () => void): Promise<void> {
    expect(await check()).toContain('old');
    change();
    expect(await check()).toContain('new');
  }

  test('a new file that an import with a computed name means', () => {
    write('models/model.ts', '');
    write(
      'specs/one.ts',
      `const load = (name) => import('../models/' + name + '.ts');
      export let text = 'old';
      try { text = (await load('other')).default; } catch {}`,
    );
    return expectNewAfter(() => write('models/other.ts', `export default 'new';`));
  });

  test('another target of a spec that is a link', () => {
    for (const text of ['old', 'new']) write(`${text}.ts`, `export const text = '${text}';`);
    link('specs/one.ts', 'old.ts');
    return expectNewAfter(() => link('specs/one.ts', 'new.ts'));
  });

  // pnpm upgrades a package by changing a link, and keeps the old version.
  const INNER = 'node_modules/.pnpm/dep/node_modules/inner';
  test.each(['node_modules/dep', INNER])('another target of %s', (path) => {
    const inStore = (name: string) => `node_modules/.pnpm/${name}/node_modules/${name}`;
    const values = { dep: `require('inner')`, old: `'old'`, new: `'new'` };
    for (const [name, value] of Object.entries(values)) {
      write(`${inStore(name)}/package.json`, '{}');
      write(`${inStore(name)}/index.js`, `module.exports = ${value};`);
    }
    link('node_modules/dep', inStore('dep'));
    link(INNER, inStore('old'));
    return expectNewAfter(() => link(path, inStore('new')));
  });

  test('an upgrade of its bundler', () => {
    const bundler = `${layout.holds}/loading/modules/program-bundle.mjs`;
    const code = readFileSync(join(project, bundler), 'utf8');
    write('helper.ts', `export default 'old';`);
    return expectNewAfter(() =>
      write(bundler, code.replace('"use strict";', 'console.log("new");')),
    );
  });

  test('a change to compiler settings that others extend', () => {
    const defineFields = (useDefineForClassFields: boolean) =>
      write('base.json', JSON.stringify({ compilerOptions: { useDefineForClassFields } }));
    write('tsconfig.json', '{ "extends": "./base.json" }');
    write('helper.ts', `export default 'field' in new (class { field?: 1 })() ? 'old' : 'new';`);
    defineFields(true);
    return expectNewAfter(() => defineFields(false));
  });
});

test('a bundle is not cached if a file was deleted during the bundling', async () => {
  createProject(LAYOUTS['a clone']);
  const { ScriptCache } = await import(resolve('checker/loading/script-cache.mjs'));
  const scripts = new ScriptCache(join(project, CACHE));
  async function keptAfter(change: () => void): Promise<unknown> {
    await setTimeout(1200);
    const startedAt = Date.now();
    change();
    scripts.store('name', 'script', [join(project, 'specs/one.ts')], startedAt);
    return scripts.find('name');
  }
  write('specs/package.json', '{}');
  expect(await keptAfter(() => rmSync(join(project, 'specs/package.json')))).toBeUndefined();
  expect(await keptAfter(() => {})).toBe('script');
});
