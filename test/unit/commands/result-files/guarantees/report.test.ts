import { expect, test } from 'vitest';
import { behaviour, invariant, type Spec, spec, system } from '../../../../../checker/index.ts';
import { run } from '../../cli/fake-io.ts';
import { roomSpec } from '../../cli/small-specs.ts';

const RESULTS = 'counterexamples/results.json';

const model = system({
  name: 'counter',
  define: () => behaviour({ x: 0 }, { add: ({ x }) => ({ x: (x + 1) % 4 }) }),
});
const about = 'a counter that wraps';
const strict = spec(model, { about, properties: [invariant('x stays small', ({ x }) => x <= 3)] });
const lax = spec(model, { about, properties: [invariant('x stays small', ({ x }) => x <= 300)] });

const all = (options: string, specs: readonly Spec[], files = new Map<string, string>()) =>
  run(`check --all ${options}`.trim().split(' '), specs, { files });

const committed = async (...specs: readonly Spec[]) => (await all('--update', specs)).files;

const stable = (out: string) =>
  out.replaceAll(/\d+\.\d+ s/g, '0.00 s').replaceAll(/test\/\S+:\d+/g, 'FILE:LINE');

test('a weakened property fails, until an update accepts it', async () => {
  const files = await committed(strict);
  const failed = await all('--strict', [lax], files);
  expect(failed.code).toBe(1);
  expect(stable(failed.out)).toMatchInlineSnapshot(`
    "Changed guarantees
      counter: the definition of "x stays small" has changed
               (FILE:LINE)

    ✓ counter  holds                   4 states    0.00 s

    Failed: the result files do not match the specs, although no verdict is unexpected
    Not accepted: 1 change to guarantees, listed above.
    counterexamples/results.json is out of date.
    If the change is intended, update the files: npm run check -- --all --update
    "
  `);
  const updated = await all('--update --output summary=summary.md', [lax], files);
  expect(updated.code).toBe(0);
  expect(stable(updated.out)).toMatch(
    /^Changed guarantees\n.*"x stays small".*Accepted: 1 change/s,
  );
  expect(files.get('summary.md')).toContain('✅ counter: the definition of "x stays small"');
  expect(await all('', [lax], files)).toMatchObject({
    code: 0,
    out: expect.not.stringContaining('guarantees'),
  });
});

test('an update does not accept a change that lets a variant pass', async () => {
  const files = await committed(roomSpec);
  const properties = [invariant('at most one guest is inside', () => true)];
  const { code, out } = await all('--update', [{ ...roomSpec, properties }], files);
  expect(code).toBe(1);
  expect(out).toMatch(/^Removed guarantees\n.*everybody.*\n\nChanged guarantees\n.*at most one/);
  expect(out).toContain('Not accepted: 2 changes');
});

test('a removed spec is reported, and one that is only not selected is not', async () => {
  const files = await committed(strict, roomSpec);
  expect((await all('counter', [strict, roomSpec], files)).code).toBe(0);
  const { code, out } = await all('', [strict], files);
  expect(code).toBe(1);
  expect(out).toContain('Removed guarantees\n  room: the whole spec\n');
});

test('annotations, the job summary and JSON show the changes', async () => {
  const files = await committed(strict);
  const { out } = await all(
    '--format json --output github=notes --output summary=page',
    [lax],
    files,
  );
  expect(JSON.parse(out)).toMatchObject({
    passed: false,
    guarantees: [{ spec: 'counter', kind: 'changed', isAccepted: false }],
  });
  expect(files.get('notes')).toMatch(
    /^::error file=test\S+report.test.ts,line=\d+,title=guarantees.*"x stays small".*::Changed guarantees/,
  );
  expect(files.get('page')).toMatchInlineSnapshot(`
    "### CHANGED guarantees

    - ❌ counter: the definition of "x stays small" has changed<br>Changed guarantees. To accept: npm run check -- --all --update

    ### OUTDATED generated files

    - ❌ counterexamples/results.json<br>counterexamples/results.json is out of date.
    - ✅ counterexamples/counter/README.md

    1 check passed.
    "
  `);
});

test('results without guarantees stay valid, and an update migrates them', async () => {
  const earlier = {
    spec: 'counter',
    about,
    picture: null,
    scopes: [{ name: null, parameters: {}, states: 4, transitions: 4, depth: 3 }],
    properties: [{ name: 'x stays small', kind: 'invariant', status: 'holds' }],
    variants: [],
  };
  const files = new Map([[RESULTS, JSON.stringify([earlier])]]);
  const { code, out } = await all('', [lax], files);
  expect(code).toBe(0);
  expect(out).toContain('still valid. To regenerate: npm run check -- --all --update');
  await all('--update', [lax], files);
  expect(JSON.parse(files.get(RESULTS) ?? '')).toMatchObject([{ ...earlier, format: 4 }]);
  expect((await all('', [strict], files)).code).toBe(1);
});
