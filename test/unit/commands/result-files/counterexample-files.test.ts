import { expect, test } from 'vitest';
import {
  fileNameOf,
  folderOf,
  recordNameCollisions,
} from '../../../../checker/commands/result-files/counterexample-files.ts';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { run } from '../cli/fake-io.ts';

test.each([
  ['two clients are never inside', 'two-clients-are-never-inside'],
  ['Zwei Wörter: 日本', 'zwei-wörter-日本'],
  ['a/b\\c. ', 'a-b-c'],
  ['100 %', '100'],
  ['≤', 'd7962934'],
  ['CON', 'con-a3dbc4b6'],
  ['a'.repeat(10_000), `${'a'.repeat(40)}-27dd1f61`],
])('%.9s', (name, file) => {
  expect(fileNameOf(name)).toBe(file);
});

test('specs whose names differ only in case or punctuation have folders of their own', () => {
  const model = system({ name: 'door', define: () => behaviour({ isOpen: false }, {}) });
  const named = (name: string) => spec(model, { name, about: '', properties: [] });
  recordNameCollisions(['side door', 'Side-Door', 'window'].map(named));
  expect(['side door', 'Side-Door', 'window'].map(folderOf)).toEqual([
    'counterexamples/side-door',
    'counterexamples/side-door-ac0dc19b',
    'counterexamples/window',
  ]);
});

test.each([
  ['counterexamples/gate/other.json', '{}', 'counterexamples/own-ts/gate'],
  ['specs/gate.ts', 'export {};', 'counterexamples/own-ts/gate'],
  ['counterexamples/gate/earlier.json', '{ "module": "own.ts" }', 'counterexamples/gate'],
  ['counterexamples/gate/stuck.json', '{}', 'counterexamples/gate'],
])('with %s of %s, a spec outside specs/ writes to %s', async (path, text, folder) => {
  const model = system({
    name: 'gate',
    define: () => behaviour({ isOpen: false }, { open: () => ({ isOpen: true }) }),
  });
  const own = spec(model, {
    about: '',
    properties: [invariant('shut', ({ isOpen }) => !isOpen)],
    variants: { stuck: { violates: 'shut' } },
  });
  const files = new Map([[path, text]]);
  await run(['check', 'gate'], [{ ...own, file: 'own.ts' }], { files });
  expect([...files.keys()].filter((file) => file.includes('shut.json'))).toEqual([
    `${folder}/shut.json`,
  ]);
});
