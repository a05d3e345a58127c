import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pages, write } from '../../support/pages.ts';
import { started } from '../../unit/commands/cli/started.ts';

// Unchanged npm packages as mutable roles.

const source = (name: string) => readFileSync(join('test/e2e/package/replicas', name), 'utf8');

/** Installs the packages, once for each version of the lock file. Returns their folder. */
function installed(): string {
  const digest = createHash('sha256').update(source('package-lock.json')).digest('hex');
  const cwd = resolve('node_modules/.cache', `replicas-${digest.slice(0, 12)}`);
  if (existsSync(join(cwd, 'complete'))) return cwd;
  mkdirSync(cwd, { recursive: true });
  for (const name of ['package.json', 'package-lock.json'])
    copyFileSync(join('test/e2e/package/replicas', name), join(cwd, name));
  // The settings of the npm that runs these tests would point to this repository.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !name.startsWith('npm_')),
  );
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--prefer-offline'], {
    cwd,
    env,
    stdio: 'pipe',
  });
  writeFileSync(join(cwd, 'complete'), '');
  return cwd;
}

const HARNESSES = [
  'yjs.mts',
  'automerge.mts',
  'ot.mts',
  'ot-types.d.ts',
  'liferaft.mts',
  'liferaft-types.d.ts',
];
let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join('test', '.replicas-'));
  symlinkSync(join(installed(), 'node_modules'), join(folder, 'node_modules'));
  const files = new Map(HARNESSES.map((name) => [name, source(name)]));
  write(
    folder,
    files.set(
      'automerge-2.mts',
      source('automerge.mts').replace('@automerge/automerge', 'automerge-2.0.3'),
    ),
  );
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** This search takes as long as most others together. */
const STALLED: [string, string] = [
  'automerge-2.mts --set edits=2 --set values=7',
  ': 10 steps.*"the documents agree when the network is quiet" fails',
];

test.each<[string, string]>([
  ['yjs.mts', '134 distinct states.*HOLDS  yjs, within'],
  ['yjs.mts --variant reordered', ': 5 steps.*"no key disappears" fails'],
  ['automerge.mts', '41 distinct states.*HOLDS  automerge, within'],
  ['automerge.mts --variant lost-message', '"the exchange ends" fails'],
  ...(process.env['HOLDS_THOROUGH'] ? [STALLED] : []),
  ['ot.mts --set edits=1', '313 distinct states.*HOLDS  ot'],
  ['ot.mts --variant reconnects --set edits=1', ': 4 steps.*"no letter appears twice" fails'],
])('%s', async (line, report) => {
  const { out, err } = await started(line.split(' '), 'check', {}, folder);
  expect(out + err).toMatch(new RegExp(report, 's'));
});

test('liferaft elects two leaders in one term, and the trace replays', async () => {
  const args = ['liferaft.mts', '--strategy', 'guided', '--workers', '2'];
  const { out } = await started(args, 'check', {}, folder);
  expect(out).toContain('"a term has at most one leader" fails after 15 steps');
  expect(out).toContain('liferaft/index.js:501');
  expect(source('liferaft.mts').trim().split('\n').length).toBeLessThanOrEqual(40);
  const [trace = ''] = /counterexamples\S+\.json/.exec(out) ?? [];
  expect((await started([trace], 'replay', {}, folder)).out).toMatch(/confirmed/i);
});

test('the harnesses are well typed, without casts', () => {
  const compilerOptions = { incremental: false, tsBuildInfoFile: null, declaration: false };
  const include = [...HARNESSES, '../../checker/**/*.d.ts'];
  writeFileSync(
    join(folder, 'tsconfig.json'),
    JSON.stringify({ extends: '../../tsconfig.json', compilerOptions, include }),
  );
  const { status, stdout } = spawnSync(
    'node_modules/.bin/tsc',
    ['-p', folder, '--singleThreaded'],
    { encoding: 'utf8' },
  );
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  expect(HARNESSES.filter((name) => /(?<!\*) as \w|@ts-|: any\b/.test(source(name)))).toEqual([]);
});

test('the tutorial shows the role in the harness of Yjs', () => {
  const [, role = 'a role'] =
    /^```typescript\n(.*?)^```$/ms.exec(
      pages.get('docs/real-code/checking-the-class-that-you-ship.md') ?? '',
    ) ?? [];
  expect(source('yjs.mts')).toContain(role);
});
