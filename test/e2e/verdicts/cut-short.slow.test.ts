import { resolve } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import {
  behaviour,
  eventually,
  formula,
  type Spec,
  spec,
  system,
  weak,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import type { SearchProgress } from '../../../checker/search/engine/result.ts';
import { searching } from '../../oracles/reference/agreement.ts';
import { folder, interruptAt, programOf, started } from '../../unit/commands/cli/started.ts';

/** At 1,024 states, a search looks for cycles by itself. The counters slow down before that, so that they are cut short first. */
function increase({ x }: { readonly x: number }) {
  if (x >= 900) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  return { x: x + 1 };
}

const counting = system({ name: 'counting', define: () => behaviour({ x: 0 }, { increase }) });

/** Violated after six steps. */
const countingSpec: Spec = spec(counting, {
  about: 'counts for ever',
  properties: [formula('x stays below 6', ({ always }) => always(({ x }) => x < 6))],
});

/** Cuts a search short only once it has passed the violation, which on a busy machine may be after its first report of progress. */
const pastViolation = (cutShort: () => void) => ({
  onProgress: ({ depth }: SearchProgress) => void (depth > 6 && cutShort()),
});

const TERABYTE = 2 ** 40;
const fillMemory = () => vi.spyOn(process.memoryUsage, 'rss').mockReturnValue(TERABYTE);
afterEach(() => void vi.restoreAllMocks());

const ctrlC = new AbortController();

test.each([
  ['time', { limits: { seconds: 4 } }],
  ['memory', { limits: { megabytes: TERABYTE / 2 ** 20 }, ...pastViolation(fillMemory) }],
  ['interrupted', { signal: ctrlC.signal, ...pastViolation(() => ctrlC.abort()) }],
  ['states', { limits: { states: 800 } }],
  ['depth', { limits: { depth: 800 } }],
] as const)(
  'liveness is checked on the states of an endless search (%s)',
  async (stopped, options) => {
    const result = await checkConfiguration(configure(countingSpec), searching('bfs', options));
    expect(result).toMatchObject({ outcome: 'violated', complete: false, stopped });
    expect(result.properties[0]?.path?.steps.length).toBe(6);
    expect(result.parts?.[0]).toMatchObject({ name: 'x' });
    expect(result.frontier).toBeLessThanOrEqual(1);
  },
);

test('a search that is cut short never shows that liveness holds', async () => {
  const never = spec(counting, {
    about: 'counts for ever',
    properties: [
      eventually('it ends', ({ x }) => x < 0, { fairness: weak('increase') }),
      eventually('it begins', ({ x }) => x > 0, { fairness: weak('increase') }),
    ],
  });
  const { outcome, properties } = await checkConfiguration(
    configure(never),
    searching('bfs', { limits: { seconds: 0.2 } }),
  );
  expect(outcome).toBe('inconclusive');
  expect(properties.map(({ status }) => status)).toEqual(['undecided', 'undecided']);
});

/** A program that checks the counter, and says when the search has begun. Each function also runs on a copy, and says it twice. */
const program = (name: string, predicate: string): string =>
  programOf(
    `import { behaviour, formula, spec, system } from '${resolve('checker/index.ts')}';
    import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    const counting = system({
      name: 'counting',
      define: () => behaviour({ x: 0 }, {
        increase: ({ x }) => {
          if (x === 900) console.log('begun');
          if (x >= 900) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
          return { x: x + 1 };
        },
      }),
    });
    const small = formula('small', ({ always }) => always(({ x }) => { ${predicate} }));
    void runHere('check', async () => [spec(counting, { about: 'counts', properties: [small] })]);`,
    name,
  );

test('after a signal liveness is checked: 130', async () => {
  const endless = program('judged', 'return x < 6;');
  const args = ['counting', '--strategy=bfs'];
  const { code, out } = await started(args, endless, {}, folder, interruptAt(/begun/));
  expect(code).toBe(130);
  expect(out).toContain('VIOLATED  counting');
});

test('a second signal cancels the liveness check, and the report says what grows: 130', async () => {
  // The check would end by itself after a second, and a later signal ends the program, so one call waits for this signal.
  const wait = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5000);';
  const slow = `if (!globalThis.hasWaited) { globalThis.hasWaited = true; console.log('judging'); ${wait} } return true;`;
  // Two signals within half a second count as one.
  const interrupts = [interruptAt(/begun/), interruptAt(/judging/, 1000)];
  const args = ['counting', '--strategy=bfs'];
  const { code, out } = await started(args, program('slow', slow), {}, folder, (...said) => {
    for (const interrupt of interrupts) interrupt(...said);
  });
  expect(code).toBe(130);
  expect(out).toContain('INCONCLUSIVE  counting');
  expect(out).toMatch(/ x .* maximum rose repeatedly/);
  expect(out).toContain('docs/how-to/state-space-explosion.md');
});
