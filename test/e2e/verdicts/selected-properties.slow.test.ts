import assert from 'node:assert';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  atEnd,
  atMostOverall,
  behaviour,
  inEveryOrder,
  invariant,
  reachable,
  spec,
  system,
} from '../../../checker/index.ts';
import { NO_EXCEPTION } from '../../../checker/language/model/built-in-properties.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

const model = system({
  name: 'counter',
  define: () => behaviour({ n: 0 }, { up: ({ n }) => n < 5 && { n: n + 1 } }),
});
const counter = spec(model, {
  about: 'counts to five',
  bounds: { size: atMostOverall(3, ({ n }) => n) },
  properties: [
    invariant('lemma', ({ n }) => n < 1),
    invariant('main', ({ n }) => n < 3),
    invariant('far', ({ n }) => n < 5),
    invariant('true', ({ n }) => n < 9),
    reachable('it counts', ({ n }) => n === 1),
  ],
  labels: { main: 'Safety' },
  variants: { larger: { set: { size: 5 }, violates: 'far' } },
});
const check = (options: string, files = new Map<string, string>()) =>
  run(['check', 'counter', ...options.split(' ')], [counter], { files });
const json = async (options: string, files?: Map<string, string>) =>
  JSON.parse((await check(`${options} --format json`, files)).out);

test.each([
  'main',
  'Safety',
  'main --property true',
  'main --engine reference',
  'main --strategy guided',
])('--property %s gets past the lemma', async (options) => {
  const { out, code } = await check(`--property ${options}`);
  expect(out).toContain('"main" (Safety) fails after 3 steps');
  expect(code).toBe(1);
});

test('a pass keeps the witnesses, and checks no variants', async () => {
  const { properties, uncheckedProperties, variants } = await json('--property far');
  expect(properties).toMatchObject([{ name: 'far', status: 'holds' }, { status: 'reached' }]);
  expect(uncheckedProperties).toEqual(['lemma', 'main', 'true']);
  expect(variants).toBeUndefined();
});

test.each(['--strict', '--sweep size=2,3', '--format json --output sarif=-'])(
  'a pass with %s says that the others were not checked',
  async (options) => {
    const { out, code } = await check(`--property far ${options}`);
    expect(out).toContain('Because of --property, 3 other properties were not checked');
    expect(code).toBe(0);
  },
);

test('selecting only exceptions is not a spec without properties', async () => {
  const subject = spec(model, {
    about: 'counts',
    properties: [invariant('zero', ({ n }) => n === 0)],
  });
  const { out } = await run(['check', 'counter', '--property', NO_EXCEPTION], [subject]);
  expect(out).toContain('HOLDS  counter  selected properties only');
  expect(out).toContain('No execution within these bounds violates a selected property');
});

test.each([
  ['Safty', 'There is no property of counter named "Safty". Did you mean Safety?'],
  ['main --all', '--property cannot be combined with --all, which always checks every property.'],
  ['main --mutate', '--property cannot be combined with --mutate'],
])('--property %s is rejected', async (options, message) => {
  expect(await check(`--property ${options}`)).toMatchObject({
    code: 2,
    err: expect.stringContaining(message),
  });
});

test('a variant is expected to fail only if its property is selected', async () => {
  expect((await check('--variant larger --property far')).out).toContain('larger  as expected');
  expect((await check('--variant larger --property true')).code).toBe(0);
  const { out, files } = await check('--variant larger --property main');
  expect(out).not.toContain('as expected');
  expect([...files.keys()][0]).toBe('counterexamples/counter/larger-main.json');
});

test('--from continues past a violation that is not selected', async () => {
  const { files } = await check('--property lemma');
  const { out } = await check('--from counterexamples/counter/lemma.json --property main', files);
  expect(out).toContain('"main" (Safety) fails after 3 steps');
});

test('--keep resumes only the same selection, and --for repeats it in its command', async () => {
  const options = '--for 60s --keep saved.json --property';
  const { files } = await check(`${options} true`);
  const { beyond } = await json(`${options} far`, files);
  expect(beyond.violation.command).toBe('npm run check counter -- --set size=4 --property far');
  expect((await check(`${options} true`, files)).out).toContain('resumed from --keep');
});

test('--disk resumes only the same selection, in any order', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'holds-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const onDisk = (...names: readonly string[]) =>
    run(
      ['check', 'counter', '--disk', folder, ...names.map((name) => `--property=${name}`)],
      [counter],
    );
  expect((await onDisk('far', 'true')).code).toBe(0);
  expect((await onDisk('true', 'far')).code).toBe(0);
  for (const names of [['main'], []])
    expect((await onDisk(...names)).err).toContain('different selection');
});

test('a property that is not selected still expects the failure of a task', async () => {
  class Store {
    count = 0;
    async add() {
      return ++this.count;
    }
  }
  const add = async ({ store }: { store: Pick<Store, 'add'> }) => assert((await store.add()) === 1);
  const tasks = { ann: add, bob: add };
  const copied = spec(inEveryOrder({ name: 'race', world: { store: new Store() }, tasks }), {
    about: 'one task wins',
    properties: [
      invariant('small', ({ store }) => store.count <= 2),
      reachable('one loses', ({ ann, bob }) => [ann.at, bob.at].includes('failed')),
    ],
  });
  const live = spec(inEveryOrder({ name: 'race', world: () => ({ store: new Store() }), tasks }), {
    about: 'one task wins',
    properties: [
      atEnd('small', ({ store }) => store.count <= 2),
      reachable('one loses', ({ ann, bob }) => [ann.at, bob.at].includes('failed')),
    ],
  });
  for (const subject of [copied, live]) {
    const { out, err } = await run(['check', 'race', '--property=small'], [subject]);
    expect(out + err).toContain('HOLDS');
  }
});
