import { spawnSync } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { behaviour, forEach, integer, invariant, spec, system } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';
import { smallSpecs } from './small-specs.ts';

const PATH = 'counterexamples/room/unlocked.json';

/** Replays the counterexample of the room, with some of its text replaced. */
async function replayed(from = '', to = '') {
  const { files } = await run('check room --variant unlocked'.split(' '), smallSpecs);
  const text = files.get(PATH) ?? '';
  expect(text).toContain(from);
  files.set(PATH, text.replace(from, to));
  return run(['replay', PATH], smallSpecs, { files });
}

test('a counterexample replays: 0', async () => {
  const { code, out } = await replayed();
  expect(code).toBe(0);
  expect(out).toMatchInlineSnapshot(`
    "room, variant unlocked: 2 steps
      This variant sets locked to false instead of true.

       1  enter: inside 0 → 1, waiting 2 → 1
       2  enter: inside 1 → 2, waiting 1 → 0

    Violated: at most one guest is inside
      the condition is false with inside 2

    confirmed  The current model produces the same trace.
    "
  `);
});

test('a counterexample with other wording replays, and is shown with the current wording: 0', async () => {
  const { code, out } = await replayed('false with inside 2', 'quite wrong');
  expect({ code, out }).toEqual({ code: 0, out: (await replayed()).out });
});

test.each([
  [
    'a value',
    '"inside": 2',
    '"inside": 3',
    'differs  in step 2',
    'Step 2 now gives another state or other messages. This does not show a fix.',
  ],
  [
    'an action',
    '"enter"',
    '"leave"',
    'differs  in step 1',
    'The current model no longer allows this execution (step 1).',
  ],
])('a counterexample with an altered %s does not replay: 1', async (_, from, to, said, summary) => {
  const { code, out } = await replayed(from, to);
  expect(code).toBe(1);
  expect(out).toContain(said);
  expect(out.split('\n')[0]).toBe(summary);
  expect(out).not.toContain('Violated');
});

test.each([
  ['no JSON', '{', '', 'This is not a trace file: '],
  ['another format', 'holds-trace/1', 'holds-trace/9', 'This is not a trace file: trace.format'],
  [
    'no such spec',
    '"spec": "room"',
    '"spec": "rom"',
    'There is no spec named "rom". Did you mean room?',
  ],
  ['no such variant', '"unlocked"', '"unloked"', 'There is no variant of room named "unloked".'],
  ['no such parameter', '"guests"', '"gests"', 'There is no parameter of room named "gests".'],
])('%s in the file: 2, in one line', async (_, from, to, said) => {
  const { code, out, err } = await replayed(from, to);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(said);
  expect(err.trimEnd()).not.toContain('\n');
});

test.each([PATH, 'counterexamples/house/room/unlocked.json'])(
  'a file name that is nearly %s',
  async (path) => {
    const nearly = path.replace('unlocked', 'unlockd');
    const files = new Map([[path, '{}']]);
    const { code, err } = await run(['replay', nearly], smallSpecs, { files });
    expect(code).toBe(2);
    expect(err).toBe(`The file ${nearly} does not exist. Did you mean ${path}?\n`);
  },
);

async function replayedWith(...args: readonly string[]) {
  const { files } = await run(['check', 'room', '--variant', 'unlocked'], smallSpecs);
  return run(['replay', ...args], smallSpecs, { files });
}

test('a graph stands for the trace beside it', async () => {
  expect(await replayedWith(PATH.replace('.json', '.dot'))).toMatchObject({ code: 0 });
  expect(await replayedWith('copy.dot')).toMatchObject({
    code: 2,
    err: expect.stringContaining('needs the trace beside it. The file copy.json'),
  });
});

test.skipIf(spawnSync('dot', ['-V']).status !== 0)('Graphviz draws a PNG and a PDF', async () => {
  const { files } = await replayedWith(PATH, '--output', 'dot=a.PNG', '--output', 'dot=a.pdf');
  expect(files.get('a.PNG')?.slice(0, 4)).toBe('\x89PNG');
  expect(files.get('a.pdf')?.slice(0, 4)).toBe('%PDF');
});

test.each([
  ['dot', 'a.png', 'Install Graphviz, or end the name in .svg'],
  ['dot', 'a.webp', 'a .webp file needs'],
  ['dot', 'a.EPS', 'a .eps file needs'],
  ['mermaid', 'a.png', 'for an image, use --output dot=a.png'],
  ['mermaid', 'a.svg', 'for an image, use --output dot=a.svg'],
])('without Graphviz, no %s text is written to %s', async (format, file, advice) => {
  vi.stubEnv('PATH', 'no-such-folder');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { out, files } = await replayedWith(PATH, '--output', `${format}=${file}`);
  expect(files.has(file)).toBe(false);
  expect(out.replaceAll(/\s+/g, ' ')).toContain(advice);
});

function shop({ unused = {}, amounts = [1, 2] }) {
  const model = system({
    name: 'shop',
    parameters: { stock: integer(3, { from: 1, to: 3 }) },
    define: ({ stock }) =>
      behaviour<{ stock: number }>(
        { stock, ...unused },
        {
          buy: forEach(
            () => amounts,
            (state, amount) => state.stock > 0 && { stock: state.stock - amount },
          ),
        },
      ),
  });
  return spec(model, {
    about: 'a shop',
    properties: [invariant('stocked', ({ stock }) => stock >= 0)],
  });
}

async function replayedAfter(edit: Parameters<typeof shop>[0]) {
  const { files } = await run(['check', 'shop', '--set', 'stock=1'], [shop({})]);
  return run(['replay', 'counterexamples/shop/set/stocked.json'], [shop(edit)], { files });
}

test('a new field does not sound like a fix, and the advised check has the settings of the trace', async () => {
  const { code, out } = await replayedAfter({ unused: { version: 0 } });
  expect(code).toBe(1);
  expect(out).not.toContain('no longer');
  expect(out).toContain(
    'This does not show a fix. To find out, run: npm run check shop -- --set stock=1\n',
  );
});

test('a step is no longer allowed if its action is enabled only for other arguments', async () => {
  const { out } = await replayedAfter({ amounts: [1] });
  expect(out).toContain('no longer allows this execution (step 1)');
});
