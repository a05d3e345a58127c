import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

// The successful case installs packages, so `test/long/package.test.ts` has it.
test.each([
  ['no folder', [], {}, 'Name one folder'],
  ['an option', ['--help'], {}, 'Name one folder'],
  ['two folders', ['one', 'two'], {}, 'Name one folder'],
  ['a folder of the clone', [resolve('mine')], {}, 'mine is in the clone of Holds'],
  ['a file', ['notes'], { notes: '' }, 'package.json cannot be used: EEXIST'],
  ['a broken package.json', ['.'], { 'package.json': '{' }, 'package.json cannot be used: '],
  ['a project of pnpm', ['.'], { 'pnpm-lock.yaml': '' }, 'has a pnpm-lock.yaml'],
])('npm run init with %s exits with 2 and one line, and writes nothing', (_, args, files, said) => {
  const place = mkdtempSync(join(tmpdir(), 'holds-project-'));
  onTestFinished(() => rmSync(place, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(place, name), text);
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['checker/commands/library/set-up-project.mjs', ...args],
    { env: { ...process.env, INIT_CWD: place }, encoding: 'utf8' },
  );
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr.trimEnd().split('\n')).toEqual([expect.stringContaining(said)]);
  expect(readdirSync(place)).toEqual(Object.keys(files));
});
