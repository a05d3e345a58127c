import { expect, test } from 'vitest';
import {
  atMost,
  integer,
  invariant,
  type Spec,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import type { ParameterValues } from '../../../../../checker/language/model/parameters.ts';
import { configure, configureScopes } from '../../../../../checker/language/spec/configuration.ts';
import { selectionOf } from '../../../../../checker/language/spec/selection.ts';
import type { CheckResult, SearchOptions } from '../../../../../checker/search/engine/result.ts';
import type { SearchRunner } from '../../../../../checker/search/engine/search-runner.ts';
import { withEarlyStop } from '../../../../../checker/search/other-sizes/widening/early-stop.ts';
import { SavedSearches } from '../../../../../checker/search/other-sizes/widening/saved-searches.ts';
import { widen } from '../../../../../checker/search/other-sizes/widening/widen.ts';

const { protocol, role } = vocabulary<never, 'server'>();

const cluster = protocol({
  name: 'cluster',
  parameters: { servers: integer(3, { from: 1, to: 5 }) },
  roles: ({ servers }) => ({
    server: { count: servers, role: role<number>({ initial: () => 0 }) },
  }),
});

const clusterSpec = (assume: (values: { servers: number; log: number }) => boolean = () => true) =>
  spec(cluster, {
    about: 'cluster',
    properties: [invariant('is safe', () => true), invariant('is tidy', () => true)],
    bounds: { term: atMost(2, 'server', (at) => at), log: atMost(1, 'server', (at) => at) },
    assume: (values) =>
      assume({ servers: values.servers, log: Number(Reflect.get(values, 'log')) }),
    scopes: { calm: { term: 4 }, pair: { servers: 2 }, lossy: { loss: 1 } },
    variants: {
      careless: { set: { duplication: 1 }, violates: 'is safe' },
      alone: { set: { servers: 1 }, violates: 'is safe' },
    },
  });

const OPTIONS: SearchOptions = { strategy: 'bfs', seed: 1, limits: {} };

const resultOf = (
  configuration: Parameters<SearchRunner>[0],
  own: Partial<CheckResult> = {},
): CheckResult => ({
  ...selectionOf(configuration),
  ...{ parameters: configuration.parameters, kind: 'states', strategy: 'bfs', symmetry: false },
  ...{ outcome: 'holds', complete: true, stopped: undefined, properties: [], actions: [] },
  ...{ states: 100, transitions: 0, depth: 0, bytesPerState: 0, seconds: 0 },
  limits: configuration.bounds.map(({ name, limit }) => ({ name, limit, cut: 1 })),
  ...own,
});

const violating = (name: string): Partial<CheckResult> => ({
  ...{ outcome: 'violated', stopped: undefined },
  properties: [{ name, kind: 'invariant', status: 'violated' }],
});

interface Call extends Omit<SearchOptions, 'round'> {
  readonly round: number | undefined;
  readonly parameters: ParameterValues;
  readonly seconds: number;
}

interface Setup {
  readonly spec?: Spec;
  readonly variant?: string;
  /** The number of scopes that finished. */
  readonly finished?: number;
  /** Overrides the result of a search. By default, a round takes 5 seconds and an exhaustive search never finishes. */
  readonly outcome?: (call: Call) => Partial<CheckResult> | false;
  readonly secondsOfRound?: number;
  readonly files?: Map<string, string>;
  readonly program?: string;
}

/** Spends a budget in one lane, on a clock that only the searches advance. */
async function spend(budget: number, setup: Setup = {}) {
  const { spec = clusterSpec(), variant, finished = 3, files, program = '' } = setup;
  const { secondsOfRound = 5 } = setup;
  const calls: Call[] = [];
  const left = () => calls.reduce((rest, { seconds }) => rest - seconds, budget);
  const runSearch: SearchRunner = async (configuration, options) => {
    const { strategy, limits } = options;
    const seconds = Math.min(
      limits.seconds ?? Infinity,
      strategy === 'guided' ? secondsOfRound : Infinity,
    );
    const round = options.round?.kind === 'portfolio' ? options.round.index : undefined;
    const call = { ...options, round, parameters: configuration.parameters, seconds };
    calls.push(call);
    return resultOf(configuration, {
      strategy,
      seconds,
      outcome: 'inconclusive',
      complete: false,
      stopped: strategy === 'guided' ? 'states' : 'time',
      ...setup.outcome?.(call),
    });
  };
  const all = configureScopes(spec, { variant });
  const scopes = {
    complete: all.slice(0, finished).map((one) => resultOf(one)),
    unfinished: all.slice(finished),
  };
  const kept =
    files &&
    new SavedSearches('kept.json', { spec: spec.name, variant }, program, {
      read: (path) => files.get(path),
      write: (path, text) => void files.set(path, text),
    });
  const concurrency = { max: 1, available: () => 1 };
  const context = { spec, variant, runSearch, options: OPTIONS };
  const widened = await widen(context, scopes, { concurrency, secondsLeft: left }, kept);
  return { ...widened, calls, rounds: calls.filter(({ strategy }) => strategy === 'guided') };
}

const inShort = ({ parameters: { servers, term, log, loss } }: Pick<Call, 'parameters'>) =>
  `servers ${servers} term ${term} log ${log} loss ${loss}`;

const roundOf = (call: Call) => `${inShort(call)} seed ${call.seed} round ${call.round}`;

const secondsOf = (calls: readonly Call[]) => calls.reduce((sum, { seconds }) => sum + seconds, 0);

test.each([60, 120, 600, 7200])('guided search gets about half of %i seconds', async (budget) => {
  const { calls, rounds } = await spend(budget);
  expect(secondsOf(rounds) / budget).toBeGreaterThan(0.4);
  expect(secondsOf(rounds) / budget).toBeLessThan(0.6);
  expect(secondsOf(calls)).toBeLessThanOrEqual(budget);
});

test('long rounds leave about half of a short budget to exhaustive searches', async () => {
  const { rounds } = await spend(40, { secondsOfRound: 100 });
  expect(secondsOf(rounds) / 40).toBeLessThan(0.6);
});

test('long slices go to enlarged configurations, first of the scope with faults, then of a dissimilar one', async () => {
  const { rounds } = await spend(600);
  const slices = rounds.map(inShort).filter((one, at, all) => one !== all[at - 1]);
  expect(slices.slice(0, 6)).toEqual([
    'servers 3 term 3 log 2 loss 1',
    'servers 3 term 4 log 3 loss 1',
    'servers 2 term 3 log 2 loss 0',
    'servers 3 term 3 log 2 loss 1',
    'servers 4 term 4 log 3 loss 1',
    'servers 2 term 4 log 3 loss 0',
  ]);
  expect(rounds.slice(0, 9).map(({ round }) => round)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 0]);
});

test.each([undefined, 'careless'])(
  'settings stay within assume, and fault budgets are never raised (variant %s)',
  async (variant) => {
    const spec = clusterSpec(({ servers, log }) => servers !== 4 && log < 2);
    const { calls, rounds } = await spend(3600, { spec, ...(variant && { variant }) });
    const valuesOf = (name: string) => new Set(calls.map(({ parameters }) => parameters[name]));
    expect(valuesOf('servers')).toEqual(new Set([2, 3, 5]));
    expect(valuesOf('log')).toEqual(new Set([1]));
    expect(valuesOf('loss')).toEqual(new Set([0, 1]));
    expect(valuesOf('duplication')).toEqual(new Set([variant ? 1 : 0]));
    expect(rounds.map(inShort)).toContain('servers 5 term 4 log 1 loss 1');
  },
);

test('a variant that breaks assume on purpose is searched with larger settings, too', async () => {
  const spec = clusterSpec(({ servers }) => servers > 1);
  const { rounds } = await spend(60, { spec, variant: 'alone' });
  expect(rounds.map(inShort)).toContain('servers 1 term 3 log 2 loss 1');
});

test('if a scope did not finish, all the time goes to guided search of it and of the later ones', async () => {
  const { calls, rounds } = await spend(120, { finished: 1 });
  expect(rounds).toEqual(calls);
  expect([...new Set(rounds.map(inShort))]).toEqual([
    'servers 2 term 2 log 1 loss 0',
    'servers 3 term 2 log 1 loss 1',
  ]);
});

const deepBug: Setup['outcome'] = ({ round, parameters }) =>
  round === 3 && parameters['term'] === 3 && violating('is safe');

test('a violation that breadth-first search cannot find is kept, after a few short attempts', async () => {
  const { violated, calls } = await spend(600, { outcome: deepBug });
  expect(violated).toMatchObject({ strategy: 'guided', scope: 'lossy', set: { term: 3, log: 2 } });
  const attempts = calls.slice(calls.findLastIndex(({ round }) => round === 3) + 1);
  expect(secondsOf(attempts)).toBeGreaterThan(0);
  expect(secondsOf(attempts)).toBeLessThanOrEqual(10);
});

test('the counts of a violation cover all rounds of its configuration', async () => {
  const { violated } = await spend(600, { outcome: deepBug });
  expect(violated).toMatchObject({ outcome: 'violated', rounds: 4, states: 400, seconds: 20 });
});

test('a violation that breadth-first search finds, too, is reported with the smallest settings', async () => {
  const { violated } = await spend(600, {
    outcome: ({ parameters: { term, log } }) => term === 3 && log === 2 && violating('is safe'),
  });
  expect(violated).toMatchObject({ strategy: 'bfs', parameters: { term: 3, log: 2, loss: 0 } });
});

test('the time of all rounds does not lengthen the searches for smaller settings', async () => {
  const { calls } = await spend(600, {
    outcome: (call) =>
      deepBug(call) ||
      (call.seconds === 2 && call.parameters['term'] === 3 && violating('is safe')),
  });
  const attempts = calls.slice(calls.findLastIndex(({ round }) => round === 3) + 1);
  expect(Math.max(...attempts.map(({ seconds }) => seconds))).toBe(10);
});

test('the search for the violation that a variant declares continues after another one', async () => {
  const other: Setup['outcome'] = ({ round }) => round === 1 && violating('is tidy');
  const found = async (outcome: NonNullable<Setup['outcome']>) =>
    (await spend(120, { variant: 'careless', outcome })).violated?.properties.map(
      ({ name }) => name,
    );
  expect(await found((call) => other(call) || deepBug(call))).toEqual(['is tidy', 'is safe']);
  expect(await found(other)).toEqual(['is tidy']);
});

test('when rounds outgrow the memory, they start again with another seed, unless even the first is too large', async () => {
  const roundsIfFullAt = async (full: number) => {
    const outcome: Setup['outcome'] = ({ round }) => round === full && { stopped: 'memory' };
    const { rounds } = await spend(20, { finished: 2, outcome });
    return rounds.map(({ seed, round }) => `${seed}/${round}`);
  };
  expect(await roundsIfFullAt(1)).toEqual(['1/0', '1/1', '2/0', '2/1']);
  expect(await roundsIfFullAt(0)).toEqual(['1/0', '2/0', '3/0']);
});

test('a resumed run repeats no round, unless the program has changed or it checks a variant', async () => {
  const files = new Map<string, string>();
  const night = async (setup: Setup = {}) => (await spend(100, { files, ...setup })).rounds;
  const first = (await night()).map(roundOf);
  expect((await night({ variant: 'careless' })).map(roundOf)).toEqual(first);
  const second = (await night()).map(roundOf);
  expect(second.length).toBeGreaterThan(5);
  expect(second.filter((round) => first.includes(round))).toEqual([]);
  expect((await night({ program: 'changed' })).map(roundOf)).toEqual(first);
});

test('the round that found a violation goes first in later runs, until it finds none', async () => {
  const files = new Map<string, string>();
  const firstOf = async (setup: Setup) => (await spend(100, { files, ...setup })).calls[0]?.round;
  expect(await firstOf({ outcome: deepBug })).toBeUndefined();
  expect(await firstOf({ outcome: deepBug })).toBe(3);
  expect(await firstOf({ program: 'fixed' })).toBe(3);
  expect(await firstOf({ program: 'fixed' })).toBeUndefined();
});

test.each([1, 2, 3])('a file in format %d starts from scratch, and says so', async (format) => {
  const files = new Map<string, string>();
  const outcome: Setup['outcome'] = ({ strategy, parameters }) =>
    strategy === 'bfs' && parameters['servers'] === 4 && { outcome: 'holds', complete: true };
  await spend(100, { files, outcome });
  const { guided, inputs: _, warnings: __, ...content } = JSON.parse(files.get('kept.json') ?? '');
  const old = { ...content, format: `holds-searches/${format}`, ...(format > 1 && { guided }) };
  files.set('kept.json', JSON.stringify(old));
  const second = await spend(100, { files, outcome });
  expect(second).toMatchObject({ isOutdated: true, resumed: { searches: 0, rounds: 0 } });
  expect(JSON.parse(files.get('kept.json') ?? '').format).toBe('holds-searches/4');
});

/** Simulates the search of a scope within a budget of 100 seconds. It finishes when its frontier is empty. */
async function searchOfScope(frontierAt: (seconds: number) => number) {
  let seconds = 0;
  const check: SearchRunner = async (configuration, { signal, onProgress }) => {
    while (++seconds < 100 && frontierAt(seconds) > 0 && !signal?.aborted) {
      const frontier = frontierAt(seconds);
      onProgress?.({ seconds, frontier, states: 0, transitions: 0, depth: 0, megabytes: 0 });
    }
    const stopped = signal?.aborted ? 'interrupted' : seconds < 100 ? undefined : 'time';
    return resultOf(configuration, { stopped, seconds });
  };
  return withEarlyStop(check, 100, () => 100 - seconds)(configure(clusterSpec()), OPTIONS);
}

const finishingAt = (end: number) => (seconds: number) => seconds * (end - seconds);

test.each([
  ['keeps growing', (seconds: number) => seconds, 'time', 52],
  ['never changes', () => 1, 'time', 52],
  ['shrinks too slowly', (seconds: number) => 1000 - seconds, 'time', 76],
  ['would be empty after 150 seconds', finishingAt(150), 'time', 52],
  ['is empty after 45 seconds', finishingAt(45), undefined, 45],
  ['is empty after 95 seconds', finishingAt(95), undefined, 95],
])('the search of a scope whose frontier %s', async (_, frontierAt, stopped, seconds) => {
  expect(await searchOfScope(frontierAt)).toMatchObject({ stopped, seconds });
});
