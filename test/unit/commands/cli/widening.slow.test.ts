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
} from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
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

/** @param safe the highest step that is safe, which is also the lowest bound that shows a fall, because the pruned step is checked */
const stairsSpec = (safe: number, maySit = true): Spec =>
  spec(stairs, {
    about: 'stairs',
    properties: [
      invariant('nobody falls', ({ at }) => at <= safe),
      invariant('nobody sits', ({ sits }) => maySit || !sits),
    ],
    bounds: { step: atMostOverall(2, ({ at }) => at) },
    variants: {
      tall: { set: { top: 8 }, violates: 'nobody falls' },
      steered: {
        set: { top: 8 },
        violates: 'nobody falls',
        search: { strategy: 'guided', maxStates: 3 },
      },
    },
  });

/** The variants fail only with larger bounds, so they would leave a pass UNTESTED. */
const withoutVariants = (one: Spec): Spec => ({ ...one, variants: {} });

const widened = (one: Spec, more = '', outside = {}) =>
  run(`check stairs --for 60s ${more}`.trim().split(' '), [one], outside);

/** The report without times. */
const untimed = (text: string) => text.replaceAll(/in [\d.]+ s/g, 'in … s');

test('--for continues after the scopes with larger bounds, and reports how far', async () => {
  const { code, out } = await widened(withoutVariants(stairsSpec(9)));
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

test('a violation with larger settings is reported with the smallest settings, and the scope to add: 1', async () => {
  const { code, out, files } = await widened(stairsSpec(4));
  expect(code).toBe(1);
  expect(out).toContain('VIOLATED  stairs');
  expect(out).toContain("scopes: { 'own settings': {}, 'step 4': { step: 4 } },");
  expect([...files.keys()]).toContain('counterexamples/stairs/nobody-falls.json');
});

test('in JSON it is one object', async () => {
  const { out } = await widened(stairsSpec(4), '--format json');
  const { outcome, beyond } = JSON.parse(out);
  expect(outcome).toBe('holds');
  expect(beyond).toMatchObject({
    searches: 2,
    complete: 1,
    scopes: [{ name: null, settings: [{ setting: 'step', own: 2, to: 3 }] }],
    violation: { outcome: 'violated', parameters: { step: 4 } },
  });
});

/** Makes every search with a higher bound than `step` run out of memory, unless it uses the strategy `except`. */
const outOfMemoryAbove =
  (step: number, except?: string, states = 2): typeof checkConfiguration =>
  async (configuration, options) => {
    if (Number(configuration.parameters['step']) <= step || options.strategy === except)
      return checkConfiguration(configuration, options);
    const result = await checkConfiguration(configuration, { ...options, limits: { states } });
    return { ...result, stopped: 'memory' };
  };

test('searches that run out of memory are not repeated for ever, and are reported as partial', async () => {
  const outside = { check: outOfMemoryAbove(2) };
  const options = '--set top=6 --output sarif=a.sarif --output summary=a.md';
  const { code, out, files } = await widened(stairsSpec(9), options, outside);
  expect(code).toBe(0);
  expect(
    untimed(out.slice(out.indexOf('Beyond'), out.indexOf('  written'))),
  ).toMatchInlineSnapshot(`
    "Beyond the scopes: 3 larger searches in … s, 0 complete, no violation

                    step
      own settings  2 …

      → fully explored up to this value, with the other settings of the scope unchanged
      … the next value was only partly explored
      * the bound prunes nothing, so raising it has no effect

      The smallest unfinished search stopped after 2 states. To run it on its own:
        npm run check stairs -- --set top=6 --set step=3

    Guided search: 6 rounds in 2 configurations, no violation
      partial, 6 states  own settings, top=6, step=3
      partial, 6 states  own settings, top=6, step=4
      A partial search can find a violation, but cannot show that there is none.

    "
  `);
  const partial = 'Guided search of own settings, top=6, step=4: partial, 6 states.';
  const [{ invocations }] = JSON.parse(files.get('a.sarif') ?? '').runs;
  expect(invocations[0].toolExecutionNotifications).toContainEqual({
    level: 'note',
    message: { text: `stairs: ${partial}` },
  });
  expect(files.get('a.md')).toContain(partial);
});

/** Runs the command that a report prints for finding its violation again. */
async function again(report: string, one: Spec) {
  const [, options = ''] = /violation again:\s+npm run check stairs -- (.*)/.exec(report) ?? [];
  return { options, ...(await run(`check stairs ${options}`.split(' '), [one])) };
}

test('a violation that only guided search finds comes with a command that finds it again', async () => {
  const outside = { check: outOfMemoryAbove(2, 'guided') };
  const options = '--seed 7 --output sarif=a.sarif --report a.html';
  const { code, out, files } = await widened(stairsSpec(3), options, outside);
  expect(code).toBe(1);
  expect(out).not.toContain('as a scope');
  const command = '--set step=3 --strategy guided --seed 7';
  expect(await again(out, stairsSpec(3))).toMatchObject({ code: 1, options: command });
  expect(files.get('a.sarif')).toContain(`To reproduce: npm run check stairs -- ${command}`);
  expect(files.get('a.html')).toMatch(/headline\W+VIOLATED/);
});

test('--for looks for the violation of a variant with larger bounds', async () => {
  const { code, out } = await widened(stairsSpec(5), '--variant tall');
  expect(code).toBe(1);
  expect(out).toContain('VIOLATED  stairs, variant tall  as expected');
  expect(await again(out, stairsSpec(5))).toMatchObject({
    options: '--variant tall --set step=5',
    out: expect.stringContaining('VIOLATED  stairs, variant tall  as expected'),
  });
});

test('the search that a variant declares does not keep the command from finding the violation again', async () => {
  const { out } = await widened(stairsSpec(5), '--variant steered');
  expect(await again(out, stairsSpec(5))).toMatchObject({
    options: expect.stringContaining('--strategy bfs'),
    out: expect.stringContaining('VIOLATED  stairs, variant steered  as expected'),
  });
});

test('a violation that guided search finds in an unfinished scope is the verdict', async () => {
  const outside = { check: outOfMemoryAbove(0, 'guided') };
  const { code, out } = await widened(stairsSpec(1), '', outside);
  expect(code).toBe(1);
  expect(out).toContain('The exhaustive search did not finish.');
  expect(out).not.toContain('INCONCLUSIVE');
  expect((await again(out, stairsSpec(1))).code).toBe(1);
  const json = JSON.parse((await widened(stairsSpec(1), '--format json', outside)).out);
  expect(json).toMatchObject({ outcome: 'violated', strategy: 'guided' });
});

test('--for continues if a variant has only violated other properties in its scopes', async () => {
  const strict = (safe: number) => stairsSpec(safe, false);
  for (const [safe, outside] of [
    [3, {}],
    [1, { check: outOfMemoryAbove(0, 'guided', 3) }],
  ] as const) {
    const { out, files } = await widened(strict(safe), '--variant tall', outside);
    expect(out).toContain('"nobody falls" fails after');
    expect(out).not.toContain('NOT as expected');
    expect(files.get('counterexamples/stairs/tall.json')).toContain('nobody falls');
  }
  const { out } = await widened(strict(9), '--variant tall');
  expect(out).toMatch(/NOT as expected.*not the declared violation.*tall\.svg/s);
});

test('an unfinished scope without a violation stays inconclusive: 3', async () => {
  const outside = { check: outOfMemoryAbove(0) };
  const { code, out, files } = await widened(stairsSpec(9), '--output json=a.json', outside);
  expect(code).toBe(3);
  expect(out).toMatch(/INCONCLUSIVE {2}stairs.*Guided search: 3 rounds.*partial, 6 states/s);
  expect(out).not.toMatch(/HOLDS|--strategy guided|--for 10m/);
  expect(JSON.parse(files.get('a.json') ?? '')).toMatchObject({
    outcome: 'inconclusive',
    beyond: { unfinishedScopes: [null], guided: [{ complete: false, rounds: 3 }] },
  });
});

test.each([
  ['', 'try --strategy guided or --for 10m.'],
  ['--strategy dfs', 'try --strategy guided.'],
  ['--strategy guided', undefined],
  ['--engine reference', undefined],
])('an inconclusive check with "%s" suggests: %s', async (options, advice) => {
  const line = `check stairs --max-states 2 ${options}`.trim().split(' ');
  const { code, out } = await run(line, [stairsSpec(9)]);
  expect(code).toBe(3);
  expect(/try --.*/.exec(out)?.[0]).toBe(advice);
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
    const counted: typeof checkConfiguration = (configuration, options) => {
      steps.push(configuration.parameters['step']);
      return checkConfiguration(configuration, options);
    };
    const { code, out } = await widened(withoutVariants(one), '--keep night.json', {
      ...{ files, program, check: counted },
    });
    return { code, steps, isAnew: out.includes('Started from scratch') };
  };
}

test('--keep resumes where the last run ended, and starts from scratch when the model has changed', async () => {
  const night = nights();
  expect(await night(stairsSpec(9), 'one')).toEqual({
    ...{ code: 0, steps: [2, 3, 4, 5], isAnew: false },
  });
  expect(await night(stairsSpec(9), 'one')).toEqual({ code: 0, steps: [2], isAnew: false });
  expect(await night(stairsSpec(9), 'two')).toEqual({
    ...{ code: 0, steps: [2, 3, 4, 5], isAnew: true },
  });
});

test('what --keep has saved for one property says nothing about another', async () => {
  const [subject, outside] = [withoutVariants(stairsSpec(4)), { files: new Map<string, string>() }];
  expect(
    (
      await run(
        ['check', 'stairs', '--for=60s', '--keep=night.json', '--property=nobody sits'],
        [subject],
        outside,
      )
    ).code,
  ).toBe(0);
  expect((await widened(subject, '--keep night.json', outside)).code).toBe(1);
});

test('a run that is interrupted and continued with --keep ends at the same frontier', async () => {
  const frontier = ({ out }: { readonly out: string }) => JSON.parse(out).beyond.scopes;
  const files = new Map<string, string>();
  let interrupt = () => {};
  const stopped: typeof checkConfiguration = (configuration, options) => {
    if (configuration.parameters['step'] === 4) interrupt();
    return checkConfiguration(configuration, options);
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

test('with --keep, a violated configuration is searched first the next time, until it holds', async () => {
  const night = nights();
  expect(await night(stairsSpec(4), 'one')).toMatchObject({ code: 1 });
  expect(await night(stairsSpec(4), 'one')).toMatchObject({ code: 1, steps: [2, 4, 2, 3] });
  expect(await night(stairsSpec(9), 'two')).toMatchObject({ code: 0, steps: [2, 4, 5] });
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
])('%s is rejected: 2', async (options, message) => {
  const { code, err } = await run(`check stairs ${options}`.split(' '), [stairsSpec(9)]);
  expect(code).toBe(2);
  expect(err).toContain(message);
});

const { protocol, role, step } = vocabulary<{ readonly kind: 'hello' }, 'node'>();

test('more processes are tried, and a model that is not pure with them is rejected: 2', async () => {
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
