import { describe, expect, test } from 'vitest';
import { run } from './fake-io.ts';
import { roomSpec, smallSpecs } from './small-specs.ts';

const FILE = 'specs/room.ts';

const DECLARED_IN = 'test/unit/commands/cli/small-specs.ts';

/** Runs a command on a spec that has a `file`. */
const ran = (line: string, isWritable = (_: string) => true) =>
  run(line.split(' '), [{ ...roomSpec, file: FILE }, ...smallSpecs.slice(1)], {
    files: new Map([[FILE, '']]),
    isWritable,
  });

const broken = 'check room --variant unlocked';

test('several outputs at once, beside the report', async () => {
  const line = `${broken} --output junit=out/junit.xml --output sarif=a.sarif --output mermaid=a.mmd`;
  const { code, out, files } = await ran(line);
  expect(code).toBe(1);
  expect(out).toContain('VIOLATED  room, variant unlocked  as expected');
  expect(out).toContain('  written  out/junit.xml\n  written  a.sarif\n  written  a.mmd\n');
  expect(files.get('out/junit.xml')).toContain('<testsuite name="room unlocked" tests="2"');
  expect(files.get('a.mmd')).toContain('sequenceDiagram');
  const [result] = JSON.parse(files.get('a.sarif') ?? '').runs[0].results;
  expect(result.locations[0].physicalLocation.artifactLocation).toEqual({ uri: DECLARED_IN });
});

describe('the format dot', () => {
  const path = 'counterexamples/room/unlocked';
  const replay = (output: string, json = '') =>
    run(['replay', 'a.json', '--output', output], [{ ...roomSpec, file: FILE }], {
      files: new Map([['a.json', json]]),
    });

  test('is the saved graph, or its image, for check and replay', async () => {
    const { files } = await ran(`${broken} --output dot=a.dot --output dot=a.svg`);
    // The saved graph of a variant has no line numbers.
    expect(files.get('a.dot')?.replace(/\.ts:\d+/, '.ts')).toBe(files.get(`${path}.dot`));
    expect(files.get('a.svg')).toContain('<title>step2</title>');
    for (const name of ['a.dot', 'a.svg']) {
      const replayed = await replay(`dot=${name}`, files.get(`${path}.json`));
      expect(replayed.out).toContain(`  written  ${name}\n`);
      expect(replayed.files.get(name)).toBe(files.get(name));
    }
  });

  test('has a counterpart for the diagram that a check saves', async () => {
    const { files } = await ran(broken);
    const replayed = await replay('svg=a.svg', files.get(`${path}.json`));
    expect(replayed.out).toContain('  written  a.svg\n');
    expect(replayed.files.get('a.svg')).toBe(files.get(`${path}.svg`));
  });

  test('is not written for a trace that the model no longer allows', async () => {
    const saved = JSON.parse((await ran(broken)).files.get(`${path}.json`) ?? '');
    const { code, out } = await replay('dot=a.dot', JSON.stringify({ ...saved, steps: [] }));
    expect(code).toBe(1);
    expect(out).toContain('not written  a.dot: there is no counterexample');
  });
});

test('replay rejects the formats of a search', async () => {
  const { code, err } = await ran('replay a.json --output junit=a.xml');
  expect(code).toBe(2);
  expect(err).toMatchInlineSnapshot(`
    "There is no trace format named "junit". Choose from: svg, dot, itf, mermaid, shiviz.
    "
  `);
});

test('a report file has the same text as standard output', async () => {
  const { out, files } = await ran('check room --output text=a.txt --output json=a.json');
  expect(out.startsWith(files.get('a.txt') ?? 'nothing')).toBe(true);
  expect(JSON.parse(files.get('a.json') ?? '')).toMatchObject({ spec: 'room', outcome: 'holds' });
});

test('the path - stands for standard output', async () => {
  const { out } = await ran(`${broken} --output github=-`);
  expect(out.slice(out.indexOf('::'))).toMatchInlineSnapshot(`
    "::error file=test/unit/commands/cli/small-specs.ts,line=32,title=room unlocked%3A at most one guest is inside::"at most one guest is inside" is violated after 2 steps (a shortest counterexample): the condition is false with inside 2.
    "
  `);
});

test('with --format json nothing else is printed on standard output', async () => {
  const { out, err } = await ran(`${broken} --format json --output itf=a.itf.json`);
  expect(JSON.parse(out)).toMatchObject({ outcome: 'violated' });
  expect(err).toContain('  written  a.itf.json\n');
});

test('if one file cannot be written or made, the others are still written', async () => {
  const { code, out, files } = await ran(
    'check room --output junit=a.xml --output shiviz=a.log --output summary=a.md',
    (path) => path !== 'a.xml',
  );
  expect(code).toBe(0);
  expect(out).toContain('  not written  a.xml: ENOSPC: no space left\n');
  expect(out).toContain('  not written  a.log: there is no counterexample\n');
  expect(files.get('a.md')).toContain('- ✅ at most one guest is inside\n');
});

test('--report writes a page with the model and the walks to what was found', async () => {
  const { files } = await ran(`${broken} --report a.html`);
  const page = files.get('a.html') ?? '';
  expect(page).toContain(`<script>${FILE}</script>`);
  const [, data = ''] = /<script type="application\/json">(.*)<\/script>/.exec(page) ?? [];
  const { start, found, report } = JSON.parse(data);
  expect(start).toMatchObject({ variant: 'unlocked', shows: 'at most one guest is inside' });
  expect(found).toContainEqual(start);
  expect(report.headline).toBe('VIOLATED, as expected');
});

test('the run to a witness is written like a counterexample', async () => {
  const { files } = await run(
    ['check', 'room', '--show', 'everybody has been inside', '--output', 'itf=a.itf.json'],
    smallSpecs,
  );
  expect(JSON.parse(files.get('a.itf.json') ?? '')).toMatchObject({
    '#meta': { status: 'witness' },
  });
});

test('all checks are test cases of one file; an expected violation passes', async () => {
  const { files } = await ran('check room --all --update --output junit=a.xml --output sarif=a');
  const text = files.get('a.xml')?.replaceAll(/(?<=time=")[\d.]+/g, '0');
  expect(text).toMatchInlineSnapshot(`
    "<?xml version="1.0" encoding="UTF-8"?>
    <testsuites name="Holds" tests="4" failures="0" errors="0" time="0">
    <testsuite name="room" tests="1" failures="0" errors="0" skipped="0" time="0">
    <properties>
    <property name="verdict" value="HOLDS"/>
    <property name="states" value="5"/>
    </properties>
    <testcase name="is as declared" classname="room"/>
    </testsuite>
    <testsuite name="room unlocked" tests="1" failures="0" errors="0" skipped="0" time="0">
    <properties>
    <property name="verdict" value="VIOLATED"/>
    <property name="states" value="4"/>
    </properties>
    <testcase name="is as declared" classname="room unlocked"/>
    </testsuite>
    <testsuite name="generated files" tests="2" failures="0" errors="0" skipped="0" time="0">
    <properties>
    <property name="verdict" value="CURRENT"/>
    <property name="states" value="0"/>
    </properties>
    <testcase name="counterexamples/results.json" classname="generated files"/>
    <testcase name="counterexamples/room/README.md" classname="generated files"/>
    </testsuite>
    </testsuites>
    "
  `);
  expect(JSON.parse(files.get('a') ?? '').runs[0].results).toEqual([]);
});

describe('invalid options are rejected in one line:', () => {
  test.each([
    ['check room --output junti=a', 'There is no output format named "junti". Did you mean junit?'],
    ['check room --output junit', '--output junit is invalid: write --output junit=FILE.'],
    ['check room --output junit=', '--output junit= is invalid: write --output junit=FILE.'],
    [
      'check room --output junit=a --output sarif=a',
      '--output sarif=a is invalid: another --output already writes to a.',
    ],
    [
      'check --all --output itf=a',
      '--output itf cannot be combined with --all, because it describes a single check.',
    ],
    ['check room --sweep guests=1,2 --output junit=a', '--output cannot be combined with --sweep.'],
    ['check room --sweep guests=1,2 --report a', '--report cannot be combined with --sweep.'],
    [
      'check --all --report a',
      '--report cannot be combined with --all, which always uses the settings declared in the spec.',
    ],
    ['check room --mutate --output junit=a', '--output cannot be combined with --mutate.'],
    ['check --output junit=a', '--output requires a spec name: npm run check NAME -- …'],
  ])('%s', async (line, said) => {
    const { code, out, err } = await ran(line);
    expect({ code, out, err }).toEqual({ code: 2, out: '', err: `${said}\n` });
  });
});

test('there is no graph of a search that was rejected', async () => {
  const { code, out, files } = await ran('check room --set stairs=1 --output graph=room.dot');
  expect(code).toBe(2);
  expect(out).toContain('not written  room.dot: nothing was searched');
  expect(files.has('room.dot')).toBe(false);
});
