import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pages, write } from '../../support/pages.ts';
import { SEED } from '../../support/samples.ts';
import { started } from '../../unit/commands/cli/started.ts';
import { expectWellTyped, installedPackages } from './harnesses.ts';

// Unchanged npm packages as mutable roles.

const SOURCES = 'test/e2e/package/replicas';
const source = (name: string) => readFileSync(join(SOURCES, name), 'utf8');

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
  symlinkSync(installedPackages(SOURCES), join(folder, 'node_modules'));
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

/** This search takes as long as most others together, so only one seed in eight runs it. */
const STALLED: [string, string] = [
  'automerge-2.mts --set edits=2 --set values=7',
  ': 10 steps.*"the documents agree when the network is quiet" fails',
];

test.each<[string, string]>([
  ['yjs.mts', '134 distinct states.*HOLDS  yjs, within'],
  ['yjs.mts --variant reordered', ': 5 steps.*"no key disappears" fails'],
  ['automerge.mts', '41 distinct states.*HOLDS  automerge, within'],
  ['automerge.mts --variant lost-message', '"the exchange ends" fails'],
  ...(SEED % 8 === 0 ? [STALLED] : []),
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
  expectWellTyped(folder, HARNESSES);
});

test('the tutorial shows the role in the harness of Yjs', () => {
  const [, role = 'a role'] =
    /^```typescript\n(.*?)^```$/ms.exec(
      pages.get('docs/real-code/checking-the-class-that-you-ship.md') ?? '',
    ) ?? [];
  expect(source('yjs.mts')).toContain(role);
});
