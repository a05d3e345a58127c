import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import {
  type CheckResult,
  RESULT_NOT_NEEDED,
  type SearchOptions,
  type Stop,
} from '../../../../checker/search/engine/result.ts';
import { roundAt } from '../../../../checker/search/guided/portfolio.ts';
import { searchInRounds } from '../../../../checker/search/guided/rounds.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const configuration = configure(
  spec(system({ name: 'idle', define: () => behaviour({ at: 0 }, { stay: () => false }) }), {
    about: 'is never searched',
    properties: [invariant('is safe', ({ at }) => at === 0)],
  }),
);

type Ending = Stop | 'violated' | 'complete';

const indexOf = ({ round }: SearchOptions) => (round?.kind === 'portfolio' ? round.index : 0);

function resultOf(options: SearchOptions, ending: Ending): CheckResult {
  const round = indexOf(options);
  const isDecided = ending === 'violated' || ending === 'complete';
  const status = ending === 'complete' ? 'holds' : isDecided ? 'violated' : 'undecided';
  const states = roundAt(round).round?.kind === 'chains' ? 0 : (options.limits.states ?? 0);
  return {
    ...{ spec: 'idle', parameters: {}, kind: 'guided', strategy: 'guided', symmetry: false },
    ...{ states, transitions: 10, depth: round, bytesPerState: 0, seconds: 0 },
    ...{ complete: ending === 'complete', stopped: isDecided ? undefined : ending },
    ...{ outcome: status === 'undecided' ? 'inconclusive' : status, actions: [], limits: [] },
    properties: [{ name: 'is safe', kind: 'invariant', status, reason: `round ${round}` }],
  };
}

/** Searches with rounds that end as listed, and otherwise at their state limit. Round 3 takes ten times as long as the others. */
async function scripted(
  endings: Readonly<Record<number, Ending>>,
  concurrency: number,
  options: Partial<SearchOptions> = {},
) {
  const begun: SearchOptions[] = [];
  let running = 0;
  let mostRunning = 0;
  const check = async (_: unknown, own: SearchOptions) => {
    begun.push(own);
    mostRunning = Math.max(mostRunning, ++running);
    for (let turn = 0; turn < (indexOf(own) === 3 ? 10 : 1); turn++) await setImmediate();
    running--;
    return resultOf(own, endings[indexOf(own)] ?? 'states');
  };
  const result = await searchInRounds(
    configuration,
    searching('guided', options),
    check,
    concurrency,
  );
  return { result, begun, mostRunning };
}

const sizeOfFirst = (rounds: number) =>
  Array.from({ length: rounds }, (_, round) => roundAt(round))
    .filter(({ round }) => round?.kind !== 'chains')
    .reduce((sum, { states }) => sum + states, 0);

test.each([1, 2, 16])(
  'the earliest violation is reported with %i rounds at a time',
  async (concurrency) => {
    const { result, begun, mostRunning } = await scripted(
      { 3: 'violated', 4: 'violated' },
      concurrency,
    );
    expect(result).toMatchObject({
      ...{ outcome: 'violated', rounds: 4, states: sizeOfFirst(4), transitions: 40 },
      properties: [{ status: 'violated', reason: 'round 3' }],
    });
    expect(mostRunning).toBe(concurrency);
    expect(begun.at(-1)?.signal?.reason).toBe(RESULT_NOT_NEEDED);
  },
);

test('a free lane does not wait for a long round, but starts none after a violation', async () => {
  const { result, begun } = await scripted({ 8: 'violated' }, 2);
  expect(result).toMatchObject({ outcome: 'violated', rounds: 9 });
  expect(begun).toHaveLength(9);
});

test.each([1, 16])(
  'the state limit covers all rounds with %i rounds at a time',
  async (concurrency) => {
    const states = sizeOfFirst(3) + 7;
    const { result, begun } = await scripted({}, concurrency, { limits: { states } });
    expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'states', states, rounds: 4 });
    expect(begun.at(-1)?.limits.states).toBe(7);
  },
);

test('only a complete round proves a property, and its counts are not sums', async () => {
  const { result } = await scripted({ 2: 'complete' }, 1);
  expect(result).toMatchObject({ outcome: 'holds', complete: true, rounds: 3, transitions: 10 });
});

test('a counterexample of a later round survives when an earlier round runs out of time', async () => {
  const { result } = await scripted({ 0: 'time', 1: 'violated' }, 2);
  expect(result.outcome).toBe('violated');
});

test('a lack of memory ends the search', async () => {
  const { result } = await scripted({ 1: 'memory' }, 1);
  expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'memory', rounds: 2 });
});

test('an interruption starts no further round', async () => {
  const { result } = await scripted({ 0: 'interrupted' }, 4, { signal: AbortSignal.abort() });
  expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'interrupted', rounds: 1 });
});

test('the breadth-first rounds grow without limit, so a finite search ends', () => {
  const exhaustive = Array.from({ length: 60 }, (_, round) => roundAt(round))
    .filter(({ strategy }) => strategy === 'bfs')
    .map(({ states }) => states);
  expect(exhaustive).toEqual([1_000, 2_000_000, 4_000_000, 8_000_000]);
});

/** The fake timers of Vitest leave out `AbortSignal.timeout`. */
function useFakeTime(): void {
  vi.useFakeTimers();
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockImplementation((delay) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), delay);
    return controller.signal;
  });
  onTestFinished(() => {
    timeout.mockRestore();
    vi.useRealTimers();
  });
}

test('the wait for the first worker counts towards neither the time nor its limit', async () => {
  useFakeTime();
  const limits: unknown[] = [];
  const result = await searchInRounds(
    configuration,
    searching('guided', { limits: { seconds: 10 } }),
    async (_, own) => {
      const wait = indexOf(own) === 0 ? 60 : 0;
      vi.advanceTimersByTime(1000 * (wait + 3));
      limits.push(own.limits.seconds);
      expect(own.signal?.aborted).toBe(false);
      return { ...resultOf(own, indexOf(own) === 2 ? 'violated' : 'states'), seconds: 3 };
    },
  );
  expect(result).toMatchObject({ outcome: 'violated', seconds: 9 });
  expect(limits).toEqual([10, 7, 4]);
});

test('a later round that overruns the time limit is aborted', async () => {
  useFakeTime();
  const result = await searchInRounds(
    configuration,
    searching('guided', { limits: { seconds: 10 } }),
    async (_, own) => {
      if (indexOf(own) === 0) return resultOf(own, 'states');
      vi.runAllTimers();
      return resultOf(own, own.signal?.aborted ? 'interrupted' : 'complete');
    },
  );
  expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'time', seconds: 14 });
});
