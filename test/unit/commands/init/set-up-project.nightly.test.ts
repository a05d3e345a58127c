import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { offlineEnv } from '../cli/started.ts';

/** Runs the command in a folder with some files, expects it to exit with 2 and write nothing, and returns its message. */
function rejection(args: readonly string[], files: Readonly<Record<string, string>>): string {
  const place = mkdtempSync(join(tmpdir(), 'holds-project-'));
  onTestFinished(() => rmSync(place, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(place, name), text);
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['checker/commands/init/set-up-project.mjs', ...args],
    { env: { ...offlineEnv(), INIT_CWD: place }, encoding: 'utf8' },
  );
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(readdirSync(place)).toEqual(Object.keys(files));
  return stderr;
}

// The successful case installs packages, so `test/e2e/package/packed-file.nightly.test.ts` has it.
test.each([
  ['no folder', [], {}, 'Name one folder'],
  ['an option', ['--force'], {}, 'Name one folder'],
  ['two folders', ['one', 'two'], {}, 'Name one folder'],
  ['a folder of the clone', [resolve('mine')], {}, 'mine is in the clone of Holds'],
  ['a file', ['notes'], { notes: '' }, 'notes is a file'],
  [
    'a workspace file with CR line ends',
    ['.'],
    { 'pnpm-workspace.yaml': "packages:\r  - 'apps/*'\r" },
    'pnpm-workspace.yaml must be a list',
  ],
  ['a broken package.json', ['.'], { 'package.json': '{' }, 'package.json is not valid JSON: '],
])('npm run init with %s exits with 2 and one line, and writes nothing', (_, args, files, said) => {
  expect(rejection(args, files).trimEnd().split('\n')).toEqual([expect.stringContaining(said)]);
});

const PNPM = { 'pnpm-workspace.yaml': "packages: ['packages/*']" };
const YARN = { 'package.json': '{"workspaces":["packages/*"]}', 'yarn.lock': '# yarn lockfile v1' };

test.each([
  ['.', { 'pnpm-lock.yaml': '' }, 'pnpm add --allow-build=esbuild'],
  ['.', PNPM, 'pnpm add --allow-build=esbuild --workspace-root'],
  ['packages/api', PNPM, 'pnpm add --allow-build=esbuild'],
  ['.', YARN, 'yarn add -W'],
  ['packages/api', YARN, 'yarn add'],
])('npm run init in %s with %j only prints the steps', (project, files, command) => {
  expect(rejection([project], files)).toContain(`\n  ${command} -D holds@file:./holds-`);
});

test('a member of a Yarn 1 workspace is installed from the root', () => {
  expect(rejection(['packages/api'], YARN)).toContain('\n  yarn install --cwd ../..\n');
});

test('an existing entry for Holds stays in its section', () => {
  const files = { 'package.json': '{"dependencies":{"holds":"1"}}', 'yarn.lock': '' };
  expect(rejection(['.'], files)).toContain('\n  yarn add holds@file:');
});
