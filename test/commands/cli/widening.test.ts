import { expect, test } from 'vitest';
import {
  atMostOverall,
  behaviour,
  integer,
  invariant,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import { check } from '../../../checker/search/check.ts';
import { run } from './fake-io.ts';

/** Stairs with a top; one may also sit down on each step. */
const stairs = system({
  name: 'stairs',
  parameters: { top: integer(5, { from: 1, to: 9 }) },
  define: ({ top }) =>
    behaviour(
      { at: 0, sits: false },
      {
        up: ({ at, sits }) => !sits && at < top && { at: at + 1, sits },
        sit: ({ at }) => ({ at, sits: true }),
      },
    ),
});

/** @param safe the highest step that is safe */
const stairsSpec = (safe: number): Spec =>
  spec(stairs, {
    about: 'stairs',
    properties: [invariant('nobody falls', ({ at }) => at <= safe)],
    bounds: { step: atMostOverall(2, ({ at }) => at) },
  });

const widened = (one: Spec, more = '', outside = {}) =>
  run(`check stairs --for 60s ${more}`.trim().split(' '), [one], outside);

/** The report without times. */
const untimed = (text: string) => text.replaceAll(/in [\d.]+ s/g, 'in … s');

test('--for goes on after the scopes with larger bounds, and says how far', async () => {
  const { code, out } = await widened(stairsSpec(9));
  expect(code).toBe(0);
  expect(out).toContain('HOLDS  stairs');
  expect(untimed(out.slice(out.indexOf('Beyond')))).toMatchInlineSnapshot(`
    "Beyond the scopes: 3 larger searches in … s, 3 complete, no violation

                    step
      own settings  2 → 5 *

      → fully explored up to this value, with the other settings of the scope unchanged
      … the next value was only partly explored
      * the bound prunes nothing, so raising it has no effect

    "
  `);
});

test('a violation beyond the scopes is reported with the smallest settings, and the scope to add: 1', async () => {
  const { code, out, files } = await widened(stairsSpec(3));
  expect(code).toBe(1);
  expect(out).toContain('VIOLATED  stairs');
  expect(out).toContain("scopes: { 'own settings': {}, 'step 4': { step: 4 } },");
  expect([...files.keys()]).toContain('counterexamples/stairs/nobody-falls.json');
});

test('in JSON it is one object', async () => {
  const { out } = await widened(stairsSpec(3), '--format json');
  const { outcome, beyond } = JSON.parse(out);
  expect(outcome).toBe('holds');
  expect(beyond).toMatchObject({
    searches: 2,
    complete: 1,
    scopes: [{ name: null, settings: [{ setting: 'step', own: 2, to: 3 }] }],
    violation: { outcome: 'violated', parameters: { step: 4 } },
  });
});

test('a search that runs out of memory is not repeated for ever, and is named', async () => {
  const searched: unknown[] = [];
  const small: typeof check = async (configuration, options) => {
    const result = await check(configuration, options);
    const { step } = configuration.parameters;
    searched.push(step);
    return step === 2
      ? result
      : { ...result, outcome: 'inconclusive', complete: false, stopped: 'memory', seconds: 0.1 };
  };
  const { code, out } = await widened(stairsSpec(9), '', { check: small });
  expect(code).toBe(0);
  expect(searched).toEqual([2, 3, 3]);
  expect(out).toContain('    npm run check stairs -- --set step=3\n');
});

test('a scope that is violated is reported as ever, without larger searches', async () => {
  const { code, out } = await widened(stairsSpec(1));
  expect(code).toBe(1);
  expect(out).not.toContain('Beyond the scopes');
});

/** Runs with the same file of `--keep`, and counts the searches. */
function nights() {
  const files = new Map<string, string>();
  return async (one: Spec, program: string) => {
    const steps: unknown[] = [];
    const counted: typeof check = (configuration, options) => {
      steps.push(configuration.parameters['step']);
      return check(configuration, options);
    };
    const { code, out } = await widened(one, '--keep night.json', {
      ...{ files, program, check: counted },
    });
    return { code, steps, isAnew: out.includes('Started from scratch') };
  };
}

test('--keep goes on where the last run ended, and begins anew when the model has changed', async () => {
  const night = nights();
  expect(await night(stairsSpec(9), 'one')).toEqual({
    ...{ code: 0, steps: [2, 3, 4, 5], isAnew: false },
  });
  expect(await night(stairsSpec(9), 'one')).toEqual({ code: 0, steps: [2], isAnew: false });
  expect(await night(stairsSpec(9), 'two')).toEqual({
    ...{ code: 0, steps: [2, 3, 4, 5], isAnew: true },
  });
});

test('a run that is interrupted and continued with --keep ends at the same frontier', async () => {
  const frontier = ({ out }: { readonly out: string }) => JSON.parse(out).beyond.scopes;
  const files = new Map<string, string>();
  let interrupt = () => {};
  const stopped: typeof check = (configuration, options) => {
    if (configuration.parameters['step'] === 4) interrupt();
    return check(configuration, options);
  };
  const onInterrupt = (stop: () => void) => {
    interrupt = stop;
  };
  const options = '--format json --keep night.json';
  const first = await widened(stairsSpec(9), options, { files, check: stopped, onInterrupt });
  expect(first.code).toBe(130);
  const whole = frontier(await widened(stairsSpec(9), options));
  expect(frontier(first)).not.toEqual(whole);
  expect(frontier(await widened(stairsSpec(9), options, { files }))).toEqual(whole);
});

test('with --keep, what was violated is searched first the next time, until it holds', async () => {
  const night = nights();
  expect(await night(stairsSpec(4), 'one')).toMatchObject({ code: 1 });
  expect(await night(stairsSpec(4), 'one')).toMatchObject({ code: 1, steps: [2, 5, 2, 3, 4] });
  expect(await night(stairsSpec(9), 'two')).toMatchObject({ code: 0, steps: [2, 5] });
  expect(await night(stairsSpec(9), 'two')).toMatchObject({ code: 0, steps: [2] });
});

test.each([
  ['{"name":"my-package"}', 'would overwrite a file that does not contain saved searches'],
  ['no JSON', 'would overwrite a file that does not contain saved searches'],
])('--keep does not replace another file: %s', async (text, message) => {
  const files = new Map([['mine.json', text]]);
  const { code, out, err } = await widened(stairsSpec(9), '--keep mine.json', { files });
  expect(code).toBe(2);
  // Before any search.
  expect(out).toBe('');
  expect(err).toContain(message);
  expect(files.get('mine.json')).toBe(text);
});

test.each([
  ['--for 10', 'expected an integer with a unit'],
  ['--for 0s', 'expected an integer with a unit'],
  ['--for 600h', 'the maximum is --for 576h'],
  ['--keep night.json', '--keep requires --for'],
  ['--for 10s --sweep top=1,2', '--for cannot be combined with'],
  ['--for 10s --strategy dfs', '--for requires a breadth-first search'],
  ['--for 10s --all', '--for cannot be combined with --all'],
])('%s is refused: 2', async (options, message) => {
  const { code, err } = await run(`check stairs ${options}`.split(' '), [stairsSpec(9)]);
  expect(code).toBe(2);
  expect(err).toContain(message);
});

const { protocol, role, step } = vocabulary<{ readonly kind: 'hello' }, 'node'>();

test('more processes are tried, and a model that is not pure with them is refused: 2', async () => {
  let calls = 0;
  const nodes = protocol({
    name: 'nodes',
    parameters: { nodes: integer(2, { from: 1, to: 3 }) },
    roles: ({ nodes }) => ({
      node: {
        count: nodes,
        role: role({
          initial: () => 0,
          actions: { up: (at) => at < 2 && step(nodes > 2 ? (calls++ % 2) + 1 : at + 1) },
        }),
      },
    }),
  });
  const nodesSpec = spec(nodes, {
    about: 'nodes',
    properties: [invariant('is small', ({ node }) => node.every((at) => at < 3))],
  });
  const { code, out } = await run('check nodes --for 60s'.split(' '), [nodesSpec]);
  expect(code).toBe(2);
  expect(out).toMatch(/not checked .*returned different results for the same input/);
});
