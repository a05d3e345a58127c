import { describe, expect, test } from 'vitest';
import { behaviour, integer, invariant, spec, system } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';
import { endlessSpec, mildSpec, roomSpec } from './small-specs.ts';

const all = (line: string, specs = [roomSpec], files = new Map<string, string>()) =>
  run(`check ${line}`.split(' '), specs, { files });

/** The correct counterexample files of the room. */
const committed = async () => (await all('--all --update')).files;

test('all as declared, and every file as committed: 0', async () => {
  const { code, out } = await all('--all', [roomSpec], await committed());
  expect(code).toBe(0);
  expect(out.replaceAll(/\d\.\d\d s/g, '0.00 s')).toMatchInlineSnapshot(`
    "✓ room           holds                   5 states    0.00 s
    ✓ room unlocked  violated                4 states    0.00 s   2 steps

    2 of 2 checks as expected
    "
  `);
});

test.each([
  ['missing', 'counterexamples/room/unlocked.json', undefined],
  ['out of date', 'counterexamples/room/unlocked.svg', 'other'],
])('a file that is %s: 1, until it is updated', async (problem, path, text) => {
  const files = await committed();
  const right = files.get(path);
  if (text === undefined) files.delete(path);
  else files.set(path, text);
  const { code, out } = await all('--all', [roomSpec], files);
  expect(code).toBe(1);
  expect(out).toContain(`${path} is ${problem}.`);
  expect(out).toContain('--all --update');
  expect(files.get(path)).toBe(text);
  expect((await all('--all --update', [roomSpec], files)).code).toBe(0);
  expect(files.get(path)).toBe(right);
});

test('drawings are optional, and an update writes them again', async () => {
  const files = await committed();
  for (const type of ['svg', 'dot']) files.delete(`counterexamples/room/unlocked.${type}`);
  const { code, out } = await all('--all', [roomSpec], files);
  expect(code).toBe(0);
  expect(out).toMatch(/\n2 of 2 checks as expected\n$/);
  await all('--all --update', [roomSpec], files);
  expect(files).toEqual(await committed());
});

test('an outdated trace is named once, and does not count as an unexpected verdict: 1', async () => {
  // Renaming a value changes the trace, but no count and no guarantee.
  const doorWith = (idle: string) => {
    const door = system({
      name: 'door',
      parameters: { room: integer(1, { from: 1, to: 2 }) },
      define: ({ room }) =>
        behaviour(
          { door: idle, inside: 0 },
          { enter: ({ inside }) => inside < room && { door: 'busy', inside: inside + 1 } },
        ),
    });
    return spec(door, {
      about: 'one person enters',
      properties: [invariant('one inside', ({ inside }) => inside <= 1)],
      variants: { larger: { set: { room: 2 }, violates: 'one inside' } },
    });
  };
  const { files } = await all('--all --update', [doorWith('idle')]);
  const { code, out } = await all('--all --output summary=a.md', [doorWith('free')], files);
  expect(code).toBe(1);
  expect(out.replaceAll(/\d\.\d\d s/g, '0.00 s')).toMatchInlineSnapshot(`
    "✓ door         holds                   2 states    0.00 s
    ✓ door larger  violated                3 states    0.00 s   2 steps

    Failed: the result files do not match the specs, although no verdict is unexpected
    counterexamples/door/larger.json is out of date.
    If the change is intended, update the files: npm run check -- --all --update
      written  a.md

    "
  `);
  expect(files.get('a.md')?.match(/❌.*/g)).toEqual([expect.stringContaining('larger.json')]);
});

describe('files of another version of Holds', () => {
  /** The code and output of a check of all, after a replacement in some committed files. */
  async function checkedWith(name: string, from: string | RegExp, to: string) {
    const files = await committed();
    for (const [path, text] of files) {
      if (path.includes(name)) files.set(path, text.replace(from, to));
    }
    const { code, out } = await all('--all', [roomSpec], files);
    return { code, end: out.split('\n').slice(-3, -1), files };
  }

  test('are not called valid after a check has failed', async () => {
    const { files } = await checkedWith('unlocked', /false with/g, 'untrue with');
    const failing = { ...roomSpec, name: 'failing', variants: {}, properties: [] };
    const { code, out } = await all('--all', [roomSpec, failing], files);
    expect([code, out]).toEqual([1, expect.not.stringContaining('still valid')]);
  });

  test('are accepted if only the wording differs, until they are updated: 0', async () => {
    const { code, end, files } = await checkedWith('unlocked', /false with/g, 'untrue with');
    expect({ code, end }).toEqual({
      code: 0,
      end: [
        '2 of 2 checks as expected',
        '3 files would now be written differently, but are still valid. To regenerate: npm run check -- --all --update',
      ],
    });
    await all('--all --update', [roomSpec], files);
    expect(files).toEqual(await committed());
  });

  test.each([
    ['a state of a trace', 'unlocked.json', '"inside": 2', '"inside": 3'],
    ['the property of a trace', 'unlocked.json', 'at most one guest', 'at most two guests'],
    ['the settings of a trace', 'unlocked.json', '"guests": 2', '"guests": 3'],
    ['the end of a picture', 'unlocked.svg', '</svg>', ''],
    ['the number of states', 'results.json', '"states": 5', '"states": 6'],
    ['a variant', 'results.json', '"name": "unlocked"', '"name": "ajar"'],
  ])('are rejected if %s differs: 1', async (_, name, from, to) => {
    expect((await checkedWith(name, from, to)).code).toBe(1);
  });

  test('may lack fields, and have others', async () => {
    const { code } = await checkedWith('results.json', /"depth": \d+/, '"color": "red"');
    expect(code).toBe(0);
  });
});

describe('files that no check writes any more', () => {
  const STALE = ['gone/unlocked', 'room/ajar'].flatMap((name) =>
    ['json', 'dot', 'svg'].map((ending) => `counterexamples/${name}.${ending}`),
  );

  /** The files of a removed spec and a removed variant, and some files that Holds has not written. */
  async function leftovers() {
    const unlocked = roomSpec.variants['unlocked']!;
    const before = { ...roomSpec, variants: { unlocked, ajar: unlocked } };
    const old = (await all('--all --update', [{ ...roomSpec, name: 'gone' }, before])).files;
    const files = await committed();
    for (const path of STALE) files.set(path, old.get(path) ?? '');
    return files
      .set('counterexamples/gone/notes.svg', 'a drawing')
      .set('counterexamples/room/data.json', '{}')
      .set('counterexamples/room/a-copy.json', old.get('counterexamples/room/ajar.json') ?? '');
  }

  test('are listed, and are no failure', async () => {
    const files = await leftovers();
    for (const line of ['--all', '--all --shard 2/2', '--all --format json']) {
      const { code, out } = await all(line, [roomSpec], files);
      expect(code).toBe(0);
      expect(out.match(/counterexamples\/[\w/-]+\.\w+/g)?.filter(isStale)).toEqual(STALE);
    }
  });

  test('are removed by --update, and nothing else', async () => {
    const files = await leftovers();
    const kept = [...files.keys()].filter((path) => !isStale(path));
    expect((await all('--all --update', [roomSpec], files)).out).toContain(STALE.join('\n  '));
    expect([...files.keys()]).toEqual(kept);
    expect((await all('--all', [roomSpec], files)).out).not.toContain('any more');
  });

  test('with a name, only the files of this spec are removed', async () => {
    const files = await leftovers();
    await all('room --all --update', [roomSpec], files);
    expect([...files.keys()].filter(isStale)).toEqual(STALE.slice(0, 3));
  });

  const isStale = (path: string) => STALE.includes(path);
});

test('--shard divides the specs: each belongs to one part', async () => {
  const specs = [roomSpec, { ...roomSpec, name: 'hall' }];
  const files = (await all('--all --update', specs)).files;
  const counts = [1, 2].map(async (part) => {
    const { out } = await all(`--all --shard ${part}/2`, specs, files);
    return /(\d+) checks as expected/.exec(out)?.[1];
  });
  const whole = await all('--all', specs, files);
  const sum = (await Promise.all(counts)).reduce((total, one) => total + Number(one), 0);
  expect(whole.out).toContain(`${sum} of ${sum} checks as expected`);
  expect((await all('--all --update --shard 1/2', specs, files)).code).toBe(2);
});

const MARKS = [
  '<!-- generated by npm run check -- --all --update: specs -->',
  '<!-- end: specs -->',
] as const;
const table = () => new Map([['docs/specs.md', ['# Room', ...MARKS, 'the end', ''].join('\n')]]);

const scoped = { ...roomSpec, scopes: { three: { guests: 3 }, four: { guests: 4 } }, variants: {} };

describe('the results of all specs', () => {
  test('are written to results.json and to the table in docs/specs.md', async () => {
    const { code, files } = await all('--all --update', [roomSpec], table());
    expect(code).toBe(0);
    expect(JSON.parse(files.get('counterexamples/results.json') ?? '')).toMatchObject([
      {
        spec: 'room',
        scopes: [{ name: null, states: 5 }],
        variants: [{ name: 'unlocked', steps: 2 }],
      },
    ]);
    expect(files.get('docs/specs.md')).toMatchInlineSnapshot(`
      "# Room
      <!-- generated by npm run check -- --all --update: specs -->
      | spec | about | states | buggy variants |
      |---|---|---|---|
      | [room](../counterexamples/room) | a room for one guest at a time | 5 | 1 |
      <!-- end: specs -->
      the end
      "
    `);
    expect((await all('--all', [roomSpec], files)).code).toBe(0);
  });

  test('are accepted in a table of several scopes that another version has worded', async () => {
    const { files } = await all('--all --update', [scoped], table());
    const earlier = (files.get('docs/specs.md') ?? '')
      .replace('| room |', '| [room](#room) |')
      .replace(MARKS[1], '\n### room\n\nScopes: three; four.\n$&');
    files.set('docs/specs.md', earlier);
    const { code, out } = await all('--all', [scoped], files);
    expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('is still valid') });
  });

  test.each(['docs/specs.md', 'counterexamples/results.json'])('differ in %s: 1', async (path) => {
    const { files } = await all('--all --update', [roomSpec], table());
    files.set(path, files.get(path)?.replaceAll('one guest', 'no guest') ?? '');
    const { code, out } = await all('--all', [roomSpec], files);
    expect(code).toBe(1);
    expect(out).toContain(`${path} is out of date.`);
  });

  test.each([
    ['damaged', '<<<<<<< HEAD\n[]'],
    ['damaged', '[{"spec": "another room"}]'],
  ])('cannot be updated for one spec if the file is %s, only for all: 2', async (state, text) => {
    const other = { ...roomSpec, name: 'another room' };
    const { files } = await all('--all --update', [other, roomSpec], table());
    const whole = new Map(files);
    files.set('counterexamples/results.json', text);
    const before = new Map(files);
    const { code, out, err } = await all('room --all --update', [other, roomSpec], files);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toBe(
      `counterexamples/results.json is ${state}, so updating one spec would lose the results of the others. Restore the file, or regenerate it with npm run check -- --all --update\n`,
    );
    expect(files).toEqual(before);
    expect((await all('--all --update', [other, roomSpec], files)).code).toBe(0);
    expect(files).toEqual(whole);
  });

  test('are kept for specs that were not checked, and removed for specs that no longer exist', async () => {
    const other = { ...roomSpec, name: 'another room' };
    const { files } = await all('--all --update', [other, roomSpec], table());
    const both = files.get('docs/specs.md');
    expect((await all('room --all --update', [other, roomSpec], files)).code).toBe(0);
    expect(files.get('docs/specs.md')).toBe(both);
    await all('--all --update', [roomSpec], files);
    expect(files.get('docs/specs.md')).not.toContain('another room');
  });
});

test('the first update may name a spec, although another has traces', async () => {
  const specs = [{ ...roomSpec, name: 'another room' }, roomSpec];
  const { files } = await all('--all --update', specs, table());
  files.delete('counterexamples/results.json');
  expect((await all('room --all --update', specs, files)).code).toBe(0);
  const { code, out } = await all('--all', specs, files);
  expect(code).toBe(1);
  expect(out).toContain('another room is new: it has no saved results yet.');
});

test('a file that cannot be written: 1, and every check is reported', async () => {
  const isWritable = (path: string) => !path.endsWith('.svg');
  const line = 'check --all --update'.split(' ');
  const { code, out } = await run(line, [roomSpec], { isWritable });
  expect(code).toBe(1);
  expect(out).toContain('✓ room ');
  expect(out.replaceAll(/\s+/g, ' ')).toContain(
    'counterexamples/room/unlocked.svg cannot be written or compared: ENOSPC: no space left',
  );
});

test('a variant that breaks something else, a spec that is violated: 1, and nothing is recorded', async () => {
  const { code, out, files } = await all('--all --update', [mildSpec]);
  expect(code).toBe(1);
  expect([...files.keys()]).toEqual(
    ['json', 'dot', 'svg'].map((extension) => `counterexamples/mild/nobody-has-left.${extension}`),
  );
  expect(out).toContain('✗ mild ');
  expect(out).toContain('✗ mild mild');
  expect(out).toContain('0 of 2 checks as expected');
});

test('the diagram of a violated property is kept until the spec holds', async () => {
  const { files } = await all('mild', [mildSpec]);
  const picture = 'counterexamples/mild/nobody-has-left.svg';
  await all('--all --update', [mildSpec], files);
  expect([...files.keys()]).toContain(picture);
  const right = { ...mildSpec, properties: mildSpec.properties.slice(0, 1), variants: {} };
  await all('--all --update', [right], files);
  expect([...files.keys()]).not.toContain(picture);
});

test('a check that fails has the command that shows it', async () => {
  const stairs = system({
    name: 'stairs',
    parameters: { top: integer(1, { from: 1, to: 9 }) },
    define: ({ top }) =>
      behaviour<{ readonly at: number }>({ at: 0 }, { up: ({ at }) => at < top && { at: at + 1 } }),
  });
  const stairsSpec = spec(stairs, {
    name: 'steep stairs',
    about: 'a violation in the scope deep alone',
    properties: [invariant('stays low', ({ at }) => at < 3)],
    scopes: { low: {}, deep: { top: 5 } },
  });
  const { out } = await all('--all', [roomSpec, mildSpec, stairsSpec], await committed());
  expect([...out.matchAll(/To reproduce: (.*)/g)].map(([, command]) => command)).toEqual([
    'npm run check mild',
    'npm run check mild -- --variant mild',
    'npm run check "steep stairs" -- --scope deep',
  ]);
});

test('a check that a limit ends: 3', async () => {
  const { code, out } = await all('--all --max-states 20', [endlessSpec]);
  expect(code).toBe(3);
  expect(out).toContain('? endless  inconclusive');
  expect(out).not.toMatch(/hold/i);
});

test('a failure weighs more than a limit', async () => {
  expect((await all('--all --max-states 20', [endlessSpec, mildSpec])).code).toBe(1);
});

test('with a name, only that spec and its variants', async () => {
  const { code, out } = await all('room --all', [mildSpec, roomSpec], await committed());
  expect(code).toBe(0);
  expect(out).not.toContain('mild');
});

test('interrupted: 130, and no further check begins', async () => {
  const { code, out } = await run(['check', '--all'], [endlessSpec, roomSpec], {
    onInterrupt: (stop) => void setTimeout(stop, 50),
  });
  expect(code).toBe(130);
  expect(out).toContain('0 of 3 checks as expected');
  expect(out).not.toContain('room');
});

test('--format json prints one object', async () => {
  const { code, out } = await all('--all --format json');
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({
    passed: false,
    planned: 2,
    checks: [
      { spec: 'room', variant: null, state: 'passed', outcome: 'holds' },
      { spec: 'room', variant: 'unlocked', state: 'failed', outcome: 'violated' },
    ],
  });
});

test('a check of a variant says when it replaces a different trace', async () => {
  const files = await committed();
  const checkVariant = async () =>
    (await run(['check', 'room', '--variant', 'unlocked'], [roomSpec], { files })).out;
  expect(await checkVariant()).not.toContain('replaced');
  files.set('counterexamples/room/unlocked.json', 'another trace');
  expect(await checkVariant()).toContain(
    'replaced a different trace. To restore it, use version control, or run:\n    npm run check room -- --all --update',
  );
});
