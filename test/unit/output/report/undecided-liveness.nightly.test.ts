import { afterEach, expect, test, vi } from 'vitest';
import {
  anyStep,
  atMostOverall,
  behaviour,
  eventually,
  spec,
  system,
  weak,
} from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { checkCommand, type Outside, run } from '../../commands/cli/fake-io.ts';
import { leaderAfterCrash } from './cases/leader-after-crash.ts';
import { slowReader } from './cases/slow-reader.ts';

/** Checks a counter that a bound stops before its goal. Each state has `choices` equal steps. */
async function report(limit: number, choices: number, outside: Outside = {}) {
  const model = system({
    name: 'counter',
    define: () =>
      behaviour(
        { n: 0 },
        { count: ({ n }) => Array.from({ length: choices }, () => ({ n: n + 1 })) },
      ),
  });
  const counter = spec(model, {
    about: 'a counter',
    bounds: { n: atMostOverall(limit, ({ n }) => n) },
    properties: [eventually('it arrives', ({ n }) => n > limit + 1, { fairness: weak(anyStep) })],
  });
  const { out } = await run(['check', 'counter', '--max-seconds', '1000000'], [counter], outside);
  return out.replaceAll(/\s+/g, ' ');
}

afterEach(() => void vi.restoreAllMocks());

test('an undecided property shows its pruned execution, or says that it is missing', async () => {
  const near = await report(2, 1);
  expect(near).toContain('prunes the next step');
  expect(near).not.toContain('No such execution is shown');
  // The search for the execution gives up after 40,000 transitions.
  expect(await report(410, 100)).toMatch(/No such execution is shown.*#undecided-liveness/);
});

test('a time limit that ends the liveness check is not blamed on the search', async () => {
  // Each reading of this clock takes a second, so the search reports its progress whenever it yields.
  let seconds = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => 1000 * seconds++);
  const check: typeof checkConfiguration = (configuration, options) =>
    checkConfiguration(configuration, {
      ...options,
      onProgress({ activity }) {
        if (activity?.name === 'checking liveness') seconds += 1e6;
      },
    });
  const text = await report(50, 1, { check });
  expect(text).toContain('the time limit (--max-seconds) ended the liveness check');
  expect(text).not.toContain('unexplored');
});

test.each([
  ["'stand', is fair", leaderAfterCrash, []],
  ["'anotherReader', is not fair", slowReader, ['--set=rising=false']],
])(
  'the report says that the pruned step, %s, and guesses no cause',
  async (fact, draft, options) => {
    const { code, text } = await checkCommand(draft, ...options);
    expect(text).toContain(`The pruned step, ${fact}.`);
    expect(text).toContain('state-space-explosion.md#undecided-liveness');
    expect(text).not.toMatch(/livelock|raise/);
    expect(code).toBe(3);
  },
);

test('a guard on a fair step causes a false violation, as the manual says', async () => {
  expect((await checkCommand(leaderAfterCrash, '--set=guard=true')).code).toBe(1);
});
