import assert from 'node:assert';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  behaviour,
  each,
  eventually,
  forEach,
  inEveryOrder,
  integer,
  invariant,
  reachable,
  spec,
  strong,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { type Configuration, configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { skips } from '../../../../checker/search/engine/purposes.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';
import { HUNTING } from '../../../../checker/search/guided/hunts.ts';
import { huntSchedule, isHuntDue } from '../../../../checker/search/guided/portfolio.ts';
import { stateSearch } from '../../../../checker/search/state-search/state-search.ts';
import { searching, withoutCosts } from '../../../oracles/reference/agreement.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { clocks } from '../../output/report/next-steps/drafts.ts';
import { jsonOf } from './json-of.ts';

const RUNNERS = [0, 1, 2, 3];

/** (length + 1)⁴ states. */
const track = system({
  name: 'track',
  parameters: { length: integer(60, { from: 1, to: 99 }) },
  define: ({ length }) =>
    behaviour<{ readonly at: readonly number[] }>(
      { at: RUNNERS.map(() => 0) },
      {
        advance: forEach(
          RUNNERS,
          ({ at }, runner) => at[runner]! < length && { at: at.with(runner, at[runner]! + 1) },
        ),
      },
    ),
});

const race = spec(track, {
  about: 'one runner can get far ahead',
  properties: [invariant('stays close', ({ at }) => Math.max(...at) - Math.min(...at) < 60)],
  variants: {
    long: { set: { length: 61 }, violates: 'stays close' },
    declared: { set: { length: 62 }, violates: 'stays close', search: { strategy: 'bfs' } },
  },
});

/** Searches with one hunt, at the very start. */
async function huntOnce(configuration: Configuration, options: Partial<SearchOptions> = {}) {
  const usual = { ...huntSchedule };
  onTestFinished(() => void Object.assign(huntSchedule, usual));
  huntSchedule.interval = 0;
  const result = await checkConfiguration(configuration, {
    ...searching('bfs', options),
    purpose: 'plain check',
    onProgress({ activity }) {
      if (activity?.name === HUNTING) huntSchedule.interval = Infinity;
    },
  });
  expect(huntSchedule.interval).toBe(Infinity);
  return result;
}

describe('deep bugs', () => {
  test('the trace of a variant goes into a subfolder, and --all still passes', async () => {
    const usual = { ...huntSchedule };
    onTestFinished(() => void Object.assign(huntSchedule, usual));
    huntSchedule.interval = 0;
    const small = spec(track, {
      about: 'one runner can get ahead',
      scopes: { short: { length: 3 } },
      properties: [invariant('stays close', ({ at }) => Math.max(...at) - Math.min(...at) < 6)],
      variants: { long: { set: { length: 6 }, violates: 'stays close' } },
    });
    const { files } = await run(['check', '--all', '--update'], [small]);
    const committed = new Map(files);
    const { out } = await run(['check', 'track', '--variant', 'long'], [small], { files });
    expect(out).toContain('may not be the shortest');
    expect([...files.keys()].filter((path) => files.get(path) !== committed.get(path))).toEqual(
      ['json', 'dot', 'svg'].map((type) => `counterexamples/track/guided/long.${type}`),
    );
    expect((await run(['check', '--all'], [small], { files })).code).toBe(0);
  });

  test('a hunt changes nothing in a pass, and does not count towards the state limit', async () => {
    const short = configure(race, { set: { length: 5 } });
    const limits = { states: 6 ** 4 };
    const plain = await checkConfiguration(short, searching('bfs', { limits, purpose: 'verdict' }));
    const hunted = await huntOnce(short, { limits });
    expect(hunted).toMatchObject({ outcome: 'holds', states: 6 ** 4 });
    expect(withoutCosts(hunted)).toEqual(withoutCosts(plain));
  });

  test('a search that more than doubles with each depth hunts earlier', () => {
    expect(isHuntDue(0, { effort: 100_000, states: 1000, frontier: 700 })).toBe(true);
    expect(isHuntDue(0, { effort: 100_000, states: 1000, frontier: 300 })).toBe(false);
  });

  test('a search that grows slowly spends only a small share on hunts', () => {
    expect(isHuntDue(2, { effort: 1_000_000, states: 1000, frontier: 200 })).toBe(true);
    expect(isHuntDue(2, { effort: 1_000_000, states: 1000, frontier: 100 })).toBe(false);
    expect(isHuntDue(2, { effort: 12_000_000, states: 1000, frontier: 100 })).toBe(true);
  });
});

describe('a hunt on another core', () => {
  /** Searches with one hunt at the very start, which `run` performs. */
  function huntElsewhere(
    configuration: Configuration,
    run: NonNullable<SearchOptions['runOnIdleCore']>,
    options: Partial<SearchOptions> = {},
  ) {
    return huntOnce(configuration, {
      ...options,
      runOnIdleCore(...hunt) {
        huntSchedule.interval = Infinity;
        return run(...hunt);
      },
    });
  }

  test('is cancelled by a complete pass', async () => {
    let signal: AbortSignal | undefined;
    const result = await huntElsewhere(configure(race, { set: { length: 3 } }), (_, options) => {
      signal = options.signal;
      return new Promise(() => {});
    });
    expect([result.outcome, signal?.aborted]).toEqual(['holds', true]);
  });

  test('that has failed is repeated in the thread, even after a complete pass', async () => {
    const { search: original } = stateSearch;
    let fail = (_: Error) => {};
    const search = vi.spyOn(stateSearch, 'search').mockImplementation(async (scope, options) => {
      if (options.purpose === 'hunt') throw new Error('impure here');
      const result = await original(scope, options);
      fail(new Error('impure there'));
      return setImmediate(result);
    });
    onTestFinished(() => search.mockRestore());
    const failLater = () =>
      new Promise<never>((_, reject) => {
        fail = reject;
      });
    const short = configure(race, { set: { length: 3 } });
    await expect(huntElsewhere(short, failLater)).rejects.toThrow('impure here');
  });

  test('is awaited at a state limit, and wins with the counts at which it was due', async () => {
    const options = { limits: { states: 500 } };
    const paused = await huntOnce(configure(race), options);
    const search = vi.spyOn(stateSearch, 'search');
    onTestFinished(() => search.mockRestore());
    const afterTheSearch: typeof checkConfiguration = async (...hunt) => {
      await search.mock.results[0]!.value;
      return checkConfiguration(...hunt);
    };
    const late = await huntElsewhere(configure(race), afterTheSearch, options);
    expect(late).toMatchObject({ outcome: 'violated', states: 5 });
    expect(withoutCosts(late)).toEqual(withoutCosts(paused));
  });
});

describe('the limits of hunts', () => {
  test('a hunt leaves memory for the search, and inherits its layout', async () => {
    const search = vi.spyOn(stateSearch, 'search');
    onTestFinished(() => search.mockRestore());
    await huntOnce(configure(clocks({})), {
      engine: 'plain',
      limits: { states: 100, megabytes: 40_000 },
    });
    expect(search.mock.calls[1]?.[1]).toMatchObject({
      round: { kind: 'chains' },
      limits: { megabytes: 30_000 },
      layout: { split: { clock: expect.any(Number) } },
    });
  });

  test('a hunt does not report the failure of a task that only a witness expects', async () => {
    class Stock {
      left = 1;
      take() {
        return this.left-- > 0;
      }
    }
    const buy = async ({ stock }: { stock: { take(): Promise<boolean> } }) => {
      assert.ok(await stock.take(), 'sold out');
    };
    const tasks = { first: buy, second: buy };
    const shop = spec(inEveryOrder({ name: 'shop', world: { stock: new Stock() }, tasks }), {
      about: 'one of two buyers is refused',
      properties: [
        reachable('the first is refused', ({ first }) => first.error !== undefined),
        reachable('the second is refused', ({ second }) => second.error !== undefined),
      ],
    });
    expect(await huntOnce(configure(shop))).toMatchObject({ outcome: 'holds' });
  });

  test.each([
    ['', true],
    ['--variant long --set length=70', true],
    ['--variant long', true],
    ['--variant declared --set length=70', false],
    ['--strategy bfs', false],
    ['--keep-going', false],
    ['--all', false],
    ['--all --update', false],
  ])('whether "check %s" hunts: %s', async (args, hunts) => {
    const searches: SearchOptions[] = [];
    await run(`check track --max-states 5 ${args}`.trim().split(' '), [race], {
      check(configuration, options) {
        searches.push(options);
        return checkConfiguration(configuration, options);
      },
    });
    expect(searches.some((options) => !skips(options, 'hunts'))).toBe(hunts);
  });
});

describe('fair cycles', () => {
  const { role, protocol, step, send } = vocabulary<
    { kind: 'ask' | 'no' | 'yes' },
    'client' | 'server'
  >();
  const client = role({
    initial: () => ({ done: false }),
    actions: { retry: (me) => !me.done && step(me, send('server', { kind: 'ask' })) },
    on: { yes: () => step({ done: true }), no: () => false },
  });
  const server = role({
    initial: () => 'stuck',
    on: { ask: (me, { from }) => step(me, send(from, { kind: 'no' })) },
  });
  const roles = () => ({ client: { count: 2, role: client }, server: { count: 1, role: server } });
  const retriesWith = (more = {}) =>
    spec(protocol({ name: 'retries', roles }), {
      about: 'a server refuses every retry',
      properties: [
        eventually(
          'done',
          each('client', ({ done }) => done),
          { fairness: [weak('retry'), strong('deliver')] },
        ),
      ],
      ...more,
    });
  const retries = retriesWith();

  test('a short cycle ends an infinite search', async () => {
    const { outcome, states } = await jsonOf(retries, '--max-states', '200000');
    expect(outcome).toBe('violated');
    expect(states).toBeLessThan(2000);
  });

  test('a variant ends early too', async () => {
    const variants = { lossy: { set: { loss: 1 }, violates: 'done' } };
    const lossy = retriesWith({ variants });
    const { states } = await jsonOf(lossy, '--variant', 'lossy', '--max-states', '5000');
    expect(states).toBeLessThan(5000);
  });

  test.each([
    [400, 'holds'],
    [401, 'violated'],
  ])(
    'the first states do not decide whether a walk of 400 steps reaches %i',
    async (goal, outcome) => {
      const grid = system({
        name: 'grid',
        define: () =>
          behaviour(
            { x: 0, y: 0 },
            { right: ({ x }) => x < 200 && { x: x + 1 }, up: ({ y }) => y < 200 && { y: y + 1 } },
          ),
      });
      const walk = spec(grid, {
        about: 'ends in the far corner',
        properties: [
          eventually('arrives', ({ x, y }) => x + y === goal, { fairness: weak('right', 'up') }),
        ],
      });
      expect(await jsonOf(walk)).toMatchObject({
        outcome,
        states: 201 ** 2,
        transitions: 2 * 200 * 201,
      });
    },
  );
});
