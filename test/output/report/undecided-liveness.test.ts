import { afterEach, expect, test, vi } from 'vitest';
import {
  anyStep,
  atMostOverall,
  behaviour,
  eventually,
  rising,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../checker/index.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { checkCommand, type Outside, run } from '../../commands/cli/fake-io.ts';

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
  expect(await report(410, 100)).toMatch(/No such execution is shown.*Liveness when terms grow/);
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
  [0, 'Part of the state keeps an old term'],
  [1, 'The crashed process voter keeps an old term'],
])('with %i crashes, a model with rising numbers is told what lags', async (crash, reason) => {
  const Term = rising('term');
  const { role, protocol, step, send, start } = vocabulary<
    { kind: 'ask' | 'vote' },
    'candidate' | 'voter',
    'retry'
  >();
  const candidate = role({
    initial: () => ({ term: Term.first, leads: false }),
    initialTimers: { retry: 1 },
    timers: {
      retry: (me) =>
        me.leads
          ? step(me)
          : step({ ...me, term: me.term.next }, send('voter', { kind: 'ask' }), start('retry', 1)),
    },
    on: { vote: (me) => step({ ...me, leads: true }) },
  });
  // A voter that cannot crash withholds its vote instead.
  const voter = role({
    initial: () => ({ term: Term.first }),
    durable: ['term'],
    on: { ask: (me) => step(me, crash > 0 && send('candidate', { kind: 'vote' })) },
  });
  const roles = () => ({
    candidate: { count: 1, role: candidate },
    voter: { count: 1, role: voter },
  });
  const election = spec(protocol({ name: 'election', roles }), {
    about: 'a candidate retries in ever higher terms',
    synchronous: true,
    rising: { term: 2 },
    faults: { crash },
    // Wide gaps are not folded with connections, so the property stays undecided.
    connections: ['ask'],
    crashing: ['voter'],
    properties: [
      eventually('it leads', (state) => state.candidate.some(({ leads }) => leads), {
        fairness: weak(anyStep),
      }),
    ],
  });
  const { code, text } = await checkCommand(election);
  expect(text).toContain(reason);
  expect(text).not.toContain('rising()');
  expect(code).toBe(3);
});
