/** A key of a plain object may have the name of a member of `Object.prototype`. It is treated like any other key. */
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  each,
  forEach,
  invariant,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

type Counts = Readonly<Record<string, number>>;

const countOf = (counts: Counts, key: string) => new Map(Object.entries(counts)).get(key) ?? 0;

/** Adds the key, changes its value, and then removes it. */
const advance = (counts: Counts, key: string): Counts =>
  countOf(counts, key) === 2 ? { done: 1 } : { ...counts, [key]: countOf(counts, key) + 1 };

const isOpen = (counts: Counts) => !Object.hasOwn(counts, 'done');

function machineWith(key: string): Spec {
  const initial: { counts: Counts; rows: readonly Counts[] } = { counts: {}, rows: [{}] };
  const model = system({
    name: 'words',
    define: () =>
      behaviour(initial, {
        add: forEach([key], ({ counts }, word) => ({
          counts: advance(counts, word),
          rows: [advance(counts, word)],
        })),
      }),
  });
  return spec(model, {
    about: 'words',
    properties: [invariant('open', ({ counts }) => isOpen(counts))],
  });
}

function protocolWith(key: string): Spec {
  const { role, protocol, step, send } = vocabulary<{ kind: 'put'; counts: Counts }, 'a' | 'b'>();
  const a = role<Counts>({
    initial: () => ({}),
    actions: {
      add: (counts) =>
        isOpen(counts) &&
        step(advance(counts, key), send('b', { kind: 'put', counts: advance(counts, key) })),
    },
  });
  const b = role<{ counts: Counts }>({
    initial: () => ({ counts: {} }),
    on: { put: (_, { counts }) => step({ counts }) },
  });
  const model = protocol({
    name: 'words',
    roles: () => ({ a: { count: 1, role: a }, b: { count: 1, role: b } }),
  });
  return spec(model, {
    about: 'words',
    network: 'fifo',
    properties: [
      invariant(
        'open',
        each('b', ({ counts }) => isOpen(counts)),
      ),
    ],
  });
}

const TRACE = 'counterexamples/words/open.json';
const OUTPUTS = ['itf', 'mermaid', 'shiviz', 'sarif'].flatMap((format) => [
  '--output',
  `${format}=${format}.txt`,
]);

/** The report and the files of a check, and the report of a replay. Of a diagram, only the text is kept. */
async function outputsOf(specWith: (key: string) => Spec, key: string) {
  const checked = await run(['check', 'words', ...OUTPUTS], [specWith(key)]);
  const { files } = checked;
  const replayed = await run(['replay', TRACE], [specWith(key)], { files });
  const texts = [...files].flatMap(([path, text]) => [
    path,
    path.endsWith('.svg') ? text.replaceAll(/<[^>]*>/g, '') : text,
  ]);
  return {
    codes: [checked.code, replayed.code],
    text: [checked.out, checked.err, replayed.out, ...texts].join('\n').replaceAll(key, 'KEY'),
  };
}

describe.each([
  ['a state machine', machineWith],
  ['a protocol', protocolWith],
])('%s', (_, specWith) => {
  test.each(['constructor', 'toString', '__proto__'])('has the key %s', async (key) => {
    const outputs = await outputsOf(specWith, key);
    expect(outputs).toEqual(await outputsOf(specWith, `${key.slice(0, -1)}x`));
    expect(outputs.codes).toEqual([1, 0]);
    expect(outputs.text).toContain('open.svg\n');
  });

  test('a replay tells that the model no longer has the key', async () => {
    const { files } = await run(['check', 'words'], [specWith('constructor')]);
    const { code, out, err } = await run(['replay', TRACE], [specWith('other')], { files });
    expect(out + err).toContain('constructor');
    expect(code).toBe(1);
  });
});
