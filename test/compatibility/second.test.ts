import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import type { SpecSource } from '../../checker/commands/cli/load-specs.ts';
import { run } from '../commands/cli/fake-io.ts';
import { projectOf, runScript } from './projects.ts';
import { postSpec } from './second/specs/post.ts';
import { shelfSpec } from './second/specs/shelf.ts';
import { grantsSpec, valueSpec } from './second/specs/shelf-value.ts';

// The project in second/ uses every function of commit 4b1a95e4, which has written its counterexamples. All results here are those of then.
// The tests in second/test/ are its own.
const project = projectOf('second');
const specs: SpecSource = [postSpec, shelfSpec, grantsSpec, valueSpec];

const checked = (line: string) => run(`check ${line}`.split(' '), specs);

// Starts several processes.
vi.setConfig({ testTimeout: 180_000 });

test('every spec and variant has the result of then, and the files of then are accepted', async () => {
  const { code, out } = await runScript(project, 'check -- --all');
  expect(code).toBe(0);
  expect(out.match(/(?<=^✓ ).* states/gm)?.map((line) => line.replace(/ +/g, ' '))).toEqual([
    'post holds 16 states',
    'post answers-answers violated 9 states',
    'shelf-grants holds 269 states',
    'shelf-grants duplication violated 455 states',
    'shelf-value holds 243 states',
    'shelf-value keeps-nothing violated 146 states',
    'shelf holds 1,832 states',
    'shelf takes-old-tokens violated 343 states',
    'shelf forgets-tokens violated 587 states',
  ]);
  expect(out).toContain('9 of 9 checks as expected');
});

test.each([
  'post/answers-answers',
  'shelf/both-have-written',
  'shelf/forgets-tokens',
  'shelf/takes-old-tokens',
  'shelf-grants/duplication',
  'shelf-value/keeps-nothing',
])('the trace %s of then replays', async (name) => {
  const file = `counterexamples/${name}.json`;
  const files = new Map([[file, readFileSync(join(project, file), 'utf8')]]);
  const { code, out } = await run(['replay', file], specs, { files });
  expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('confirmed') });
});

test('the options of then are accepted, and JSON has the fields of then', async () => {
  const outputs = ['text', 'junit', 'sarif', 'github', 'summary', 'itf', 'mermaid', 'shiviz'];
  const { code, out, files } = await checked(
    `shelf --variant takes-old-tokens --scope together --set inFlight=3 --strategy bfs --seed 1 --symmetry off --workers 1 --max-states 100000 --max-depth 50 --max-seconds 60 --memory 4000 --format json --report a.html ${outputs.map((one) => `--output ${one}=a.${one}`).join(' ')}`,
  );
  expect(code).toBe(1);
  expect([...files.keys()]).toEqual(
    expect.arrayContaining(['a.html', ...outputs.map((one) => `a.${one}`)]),
  );
  const property = 'writes come in the order of the tokens';
  expect(JSON.parse(out)).toMatchObject({
    spec: 'shelf',
    variant: 'takes-old-tokens',
    scope: 'together',
    parameters: { clients: 2, lease: 'short', tokenSpread: 3, crash: 0, network: 'unordered' },
    strategy: 'bfs',
    symmetry: false,
    whyUnreduced: 'it is turned off',
    workers: 1,
    outcome: 'violated',
    violates: property,
    complete: false,
    stopped: null,
    states: 343,
    transitions: 736,
    depth: 11,
    seconds: expect.any(Number),
    bytesPerState: expect.any(Number),
    modelRuns: expect.any(Number),
    properties: expect.arrayContaining([
      { name: 'both have written', kind: 'reachable', status: 'undecided' },
      expect.objectContaining({
        ...{ name: property, kind: 'step-invariant', status: 'violated' },
        reason: 'keeper: it went from 2 back to 1',
        trace: expect.objectContaining({ format: 'holds-trace/1', spec: 'shelf' }),
      }),
    ]),
    actions: expect.arrayContaining([{ name: 'ask', taken: 40 }]),
    limits: expect.arrayContaining([{ name: 'inFlight', limit: 3, cut: 0 }]),
  });
});

test.each([
  ['post --show answered --output graph=post.svg --engine reference', 3, 'Reached: answered'],
  ['post --ablate --shard 1/1', 0, '2 of 2 mutations break a property'],
  ['post --sweep people=2..3', 1, '3  violated      20      3  "one letter of each"'],
  ['post --strategy dfs', 0, 'HOLDS  post'],
  ['shelf --scope deep --max-states 10', 3, 'INCONCLUSIVE  shelf'],
])('check %s', async (line, code, said) => {
  expect(await checked(line)).toMatchObject({ code, out: expect.stringContaining(said) });
});
