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
