import { describe, expect, test } from 'vitest';
import { packageVersion } from '../../../../checker/commands/io/version.ts';
import { behaviour, invariant, type Spec, spec, system } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';
import { mildSpec, roomSpec } from './small-specs.ts';

const clock = system({
  name: 'clock',
  parameters: { dated: true },
  define: ({ dated }) =>
    behaviour<{ readonly at: unknown }>(
      { at: 0 },
      { tick: () => ({ at: dated ? new Date(0) : 1 }) },
    ),
});

/** A model with a date in its state, which is refused, and a variant without it. */
const clockSpec: Spec = spec(clock, {
  about: 'a clock',
  properties: [invariant('is at zero', ({ at }) => at === 0)],
  variants: { undated: { set: { dated: false }, violates: 'is at zero' } },
});

/** The modules of a folder: one that cannot be loaded, a faulty spec, a violated one and a good one. */
const modules = {
  'specs/broken.ts': () => {
    throw new ReferenceError('nosuch is not defined');
  },
  'specs/clock.ts': () => ({ clockSpec }),
  'specs/mild.ts': () => ({ mildSpec: { ...mildSpec, variants: {} } }),
  'specs/room.ts': () => ({ roomSpec: { ...roomSpec, variants: {} } }),
};

const checked = (line: string) => run(`check ${line}`.split(' '), modules);

const withoutTimes = (text = '') =>
  text.replaceAll(/\d+\.\d+(?= s\b)/g, '0.00').replaceAll(/(?<=time=")[\d.]+/g, '0');

describe('--all reports what cannot be checked, and continues: 2', () => {
  test('as text', async () => {
    const { code, out } = await checked('--all');
    expect(code).toBe(2);
    expect(withoutTimes(out)).toMatchInlineSnapshot(`
      "✗ specs/broken.ts  not checked
          specs/broken.ts could not be loaded: ReferenceError: nosuch is not defined
            at test/unit/commands/cli/faults.slow.test.ts:27
          The type checker may find the cause: npx --yes -p typescript tsc --noEmit
      ✗ clock            not checked
          clock: action "tick": The state or message at .at is an instance of Date. Use Immutable.js
            collections, plain data and process ids.
      ✓ clock undated    violated                2 states    0.00 s    1 step
      ✗ mild             violated                5 states    0.00 s   4 steps
          "nobody has left" is violated after 4 steps (a shortest counterexample): the condition is false
          with inside 0, waiting 0.
          The search stopped at this violation. To check the other properties too, add --keep-going.
          To reproduce: npm run check mild

          mild: 4 steps

             1  enter: inside 0 → 1, waiting 2 → 1
             2  leave: inside 1 → 0
             3  enter: inside 0 → 1, waiting 1 → 0
             4  leave: inside 1 → 0

          Violated: nobody has left
            the condition is false with inside 0, waiting 0
            See the property in test/unit/commands/cli/small-specs.ts:49

            diagram  counterexamples/mild/nobody-has-left.svg
            explore  npm run explore counterexamples/mild/nobody-has-left.json
            replay   npm run replay counterexamples/mild/nobody-has-left.json
            dot      counterexamples/mild/nobody-has-left.dot

      ✓ room             holds                   5 states    0.00 s

      2 of 5 checks as expected
      counterexamples/results.json is missing.
      counterexamples/clock/undated.json is missing.
      If the change is intended, update the files: npm run check -- --all --update
      "
    `);
  });

  test('as JSON, with the fields of every check', async () => {
    const { code, out } = await checked('--all --format json');
    expect(code).toBe(2);
    const { passed, planned, checks } = JSON.parse(out);
    expect({ passed, planned }).toEqual({ passed: false, planned: 5 });
    expect(checks[0]).toMatchInlineSnapshot(`
      {
        "complete": false,
        "diagnostics": [],
        "error": "specs/broken.ts could not be loaded: ReferenceError: nosuch is not defined
        at test/unit/commands/cli/faults.slow.test.ts:27
      The type checker may find the cause: npx --yes -p typescript tsc --noEmit",
        "files": [],
        "outcome": "inconclusive",
        "problems": [
          "specs/broken.ts could not be loaded: ReferenceError: nosuch is not defined
        at test/unit/commands/cli/faults.slow.test.ts:27
      The type checker may find the cause: npx --yes -p typescript tsc --noEmit",
        ],
        "properties": [],
        "seconds": 0,
        "spec": "specs/broken.ts",
        "state": "failed",
        "states": 0,
        "transitions": 0,
        "variant": null,
        "verdict": "NOT CHECKED",
        "violates": null,
      }
    `);
    const told = checks.map(({ spec, variant, state, outcome }: Record<string, string>) =>
      [spec, variant, state, outcome].join(' '),
    );
    expect(told).toMatchInlineSnapshot(`
      [
        "specs/broken.ts  failed inconclusive",
        "clock  failed inconclusive",
        "clock undated failed violated",
        "mild  failed violated",
        "room  passed holds",
      ]
    `);
    for (const one of checks)
      expect(Object.keys(one)).toEqual(expect.arrayContaining(Object.keys(checks[4])));
  });
});

test.each([
  ['--all', 2],
  ['specs/all.ts', 1],
])('check %s reports all in each format for CI: %i', async (line, expected) => {
  const outputs = ['junit', 'sarif', 'github', 'summary'].map((one) => `--output ${one}=${one}`);
  const words = `check ${line} ${outputs.join(' ')}`.split(' ');
  const { code, files } = await run(words, modules, { files: new Map([['specs/all.ts', '']]) });
  expect(code).toBe(expected);
  const junit = files.get('junit');
  expect(junit).toMatch(/<testsuites name="Holds" tests="\d" failures="\d" errors="2"/);
  expect(junit).toContain('<testsuite name="specs/broken.ts" tests="1" failures="0" errors="1"');
  expect(junit).toContain('<error message="clock: ');
  expect(junit).toContain('<testsuite name="room" tests=');
  const [{ results }] = JSON.parse(files.get('sarif') ?? '').runs;
  const rules = results.map(({ ruleId }: { readonly ruleId: string }) => ruleId.split(':')[0]);
  expect(rules).toEqual(expect.arrayContaining(['specs/broken.ts', 'clock', 'mild']));
  expect(files.get('github')).toContain('::error file=specs/broken.ts,title=specs/broken.ts');
  expect(files.get('summary')).toContain('### NOT CHECKED clock');
});

test('a file with an invalid and a violated spec: all are reported, and each is one JSON object: 1', async () => {
  const files = new Map([['specs/all.ts', '']]);
  const line = 'check specs/all.ts --format json'.split(' ');
  const { code, out, err } = await run(line, modules, { files });
  expect(code).toBe(1);
  const reports = JSON.parse(`[${out.replaceAll('\n}\n{', '\n},{')}]`);
  expect(reports.map(({ spec }: { readonly spec: string }) => spec)).toEqual([
    'specs/broken.ts',
    'clock',
    'mild',
    'room',
  ]);
  const { version, ...rejected } = reports[1];
  expect(version).toBe(packageVersion());
  expect(rejected).toMatchInlineSnapshot(`
    {
      "complete": false,
      "error": "clock: action "tick": The state or message at .at is an instance of Date. Use Immutable.js collections, plain data and process ids.",
      "outcome": "inconclusive",
      "properties": [],
      "seconds": 0,
      "spec": "clock",
      "states": 0,
      "transitions": 0,
      "variant": null,
      "verdict": "NOT CHECKED",
      "violates": null,
    }
  `);
  expect(err).toContain('specs/broken.ts could not be loaded: ReferenceError');
});

test('--report shows what could not be checked', async () => {
  const files = new Map([['specs/all.ts', '']]);
  const all = await run('check specs/all.ts --report a.html'.split(' '), modules, { files });
  expect(all.files.get('a.html')).toMatch(/Report: VIOLATED \(.+\); NOT CHECKED \([^,]+, [^,]+\)/);
  const one = await checked('clock --report a.html');
  expect(one.files.get('a.html')).toContain('NOT CHECKED  clock');
});

test('a spec in the module of its name is checked without loading the others', async () => {
  const twins = { ...modules, 'specs/twin.ts': () => ({ roomSpec }) };
  expect(await run(['check', 'room'], twins)).toMatchObject({ code: 0, err: '' });
  const clash = 'There are two specs named room (in specs/room.ts and specs/twin.ts)';
  expect((await run(['check'], twins)).err).toContain(clash);
  expect((await run(['check', 'room', '--all'], twins)).err).toContain(clash);
});

test('another module that cannot be loaded is only mentioned', async () => {
  const { 'specs/room.ts': room, 'specs/clock.ts': clock } = modules;
  const misnamed = { ...modules, 'specs/room.ts': clock, 'specs/clock.ts': room };
  const { code, out, err } = await run(['check', 'room'], misnamed);
  expect(code).toBe(0);
  expect(out).toContain('HOLDS  room');
  expect(err).toMatch(/^Skipped: specs\/broken\.ts could not be loaded: ReferenceError/);
});

test('the list has the other specs: 2', async () => {
  const { code, out, err } = await run(['check'], modules);
  expect(code).toBe(2);
  expect(out.match(/^\w+(?= {2})/gm)).toEqual(['clock', 'mild', 'room']);
  expect(err).toContain('specs/broken.ts');
});

test('a variant of an invalid spec is still checked', async () => {
  const { code, out } = await checked('clock --all');
  expect(code).toBe(2);
  expect(out).toMatch(/^✗ clock +not checked$/m);
  expect(out).toMatch(/^✓ clock undated +violated/m);
});

test('two specs with one name are both left out, and the others are checked: 2', async () => {
  const twins = {
    'specs/a.ts': () => ({ roomSpec }),
    'specs/b.ts': () => ({ a: { ...roomSpec }, mildSpec }),
  };
  const said = 'There are two specs named room (in specs/a.ts and specs/b.ts)';
  const all = await run(['check', '--all'], twins);
  expect(all.code).toBe(2);
  expect(all.out).toContain(said);
  expect(all.out).toMatch(/^✗ mild /m);
  const one = await run(['check', 'room'], twins);
  expect({ code: one.code, out: one.out }).toEqual({ code: 2, out: '' });
  expect(one.err).toMatch(/^There are two specs named room [^\n]*\n$/);
  expect((await run(['check', 'mild'], twins)).err).toContain(`Skipped: ${said}`);
});

test('files of specs that could not be loaded are kept by --update', async () => {
  const { files } = await run(['check', '--all', '--update'], [roomSpec]);
  const before = new Map(files);
  const broken = { 'specs/room.ts': modules['specs/broken.ts'] };
  await run(['check', '--all', '--update'], broken, { files });
  expect(files).toEqual(before);
  await run(['check', '--all', '--update'], { ...modules, ...broken }, { files });
  expect([...files.keys()]).toEqual(expect.arrayContaining([...before.keys()]));
  expect(files.get('counterexamples/results.json')).toContain('"spec": "room"');
});
