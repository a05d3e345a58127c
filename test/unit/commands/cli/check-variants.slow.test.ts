import { describe, expect, test } from 'vitest';
import {
  atEnd,
  atMostOverall,
  behaviour,
  eventually,
  inEveryOrder,
  invariant,
  reachable,
  rulebook,
  type Spec,
  spec,
  system,
  weak,
} from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchRunner } from '../../../../checker/search/engine/search-runner.ts';
import { type Outside, run } from './fake-io.ts';
import { cacheSpec, filterSpec, leaseSpec, sameSpec } from './weak-specs.ts';

interface Report {
  readonly variants?: readonly { readonly status: string }[];
  readonly diagnostics: readonly Record<'code' | 'subject' | 'severity', string>[];
}

/** Runs a check, and records the searches of variants. */
async function check(subject: Spec, options: readonly string[] = [], outside: Outside = {}) {
  const limits: (number | undefined)[] = [];
  const { check: search = checkConfiguration } = outside;
  const record: SearchRunner = (configuration, searchOptions) => {
    if (configuration.variant !== undefined) limits.push(searchOptions.limits.states);
    return search(configuration, searchOptions);
  };
  const line = ['check', subject.name, '--format', 'json', ...options];
  const { out, code } = await run(line, [subject], { ...outside, check: record });
  const { variants, diagnostics }: Report = JSON.parse(out);
  const warnings = diagnostics
    .filter(({ severity }) => severity === 'warning')
    .map(({ code, subject }) => `${code}: ${subject}`);
  return { code, statuses: variants?.map(({ status }) => status), warnings, limits };
}

/** The files after a check of the variant `bug`, which saves its trace. */
const withTrace = async (subject: Spec, ...options: readonly string[]): Promise<Outside> => {
  const { files } = await run(['check', subject.name, '--variant', 'bug', ...options], [subject]);
  expect(files.has(`counterexamples/${subject.name}/bug.json`)).toBe(true);
  return { files };
};

const CAUGHT = { code: 0, statuses: ['caught'], warnings: [] };
const MISSED = { code: 1, statuses: ['missed'], warnings: ['variant-not-caught: bug'] };
const UNDECIDED = { code: 0, statuses: ['undecided'], warnings: [] };

describe.each([
  ['<= for < in a premise', leaseSpec(false), leaseSpec(true)],
  ['filter for every', filterSpec(false), filterSpec(true)],
  ['an assumed FIFO network', cacheSpec('unordered'), cacheSpec('fifo')],
  ['x === x', sameSpec(false), sameSpec(true)],
  ['a lowered bound', cacheSpec('unordered'), cacheSpec('unordered', 1)],
])('%s', (_, correct, weakened) => {
  test('is UNTESTED', async () => {
    expect(await check(correct, ['--strict'])).toMatchObject(CAUGHT);
    expect(await check(weakened)).toMatchObject(MISSED);
  });

  test('is not excused by the trace of the correct spec', async () => {
    const outside = await withTrace(correct);
    expect(await check(correct, [], outside)).toEqual({ ...CAUGHT, limits: [] });
    expect(await check(weakened, [], outside)).toMatchObject(MISSED);
  });
});

const rules = rulebook({ mayRise: (n: number) => n < 2 });
const counter = system({
  name: 'counter',
  rules,
  define: () => behaviour({ n: 0 }, { rise: ({ n }) => rules.mayRise(n) && { n: n + 1 } }),
});

const LOW = 'it stays low';
const about = 'a counter';

describe('the report', () => {
  const textOf = async (subject: Spec, ...options: readonly string[]) => {
    const { out, files } = await run(['check', subject.name, ...options], [subject]);
    expect([...files.keys()]).toEqual([]);
    return out
      .slice(out.search(/ {2}[✓!]/))
      .trimEnd()
      .replace(/[\d.]+ s\)/, '… s)');
  };

  test('explains a missed variant', async () => {
    expect(await textOf(sameSpec(true))).toMatchInlineSnapshot(`
      "  ! 0 of 1 planted bug caught

        ! test/unit/commands/cli/weak-specs.ts:75  [variant-not-caught: bug]
          The variant bug must violate "no write is lost", but within these bounds it does not. The spec
          misses this planted bug, so the property or the bounds may be too weak. Check the property, the
          bounds, the faults and the network, then run: npm run check store -- --variant bug
        Branch coverage was not measured, because Holds did not load the model itself.

        Search: breadth-first (4 distinct states), without symmetry reduction.
        No violation was found, but the pass does not count because of variant-not-caught. Remove the
        cause or, if it is harmless, add this to the spec, merged with any accept that it has:
            accept: { 'variant-not-caught: bug': 'the reason' },

        UNTESTED  store, with 1 warning  1 planted bug was not caught"
    `);
  });

  test('has one line for the variants that are caught, also with --details', async () => {
    const line = ' 1 planted bug caught\n';
    expect(await textOf(sameSpec(false))).toContain(line);
    expect(await textOf(sameSpec(false), '--details')).toContain(
      `${line}    bug: must violate "no write is lost" (caught)\n`,
    );
  });

  test('names an undecided variant', async () => {
    const text = await textOf(counterSpec(99), '--max-states', '9');
    expect(text.replaceAll(/\s+/g, ' ')).toContain('Undecided: bug. Add --variant NAME');
    expect(text).toContain('? 0 of 1 planted bug caught');
  });

  test('says how to add a variant to a spec without any', async () => {
    expect(await textOf({ ...sameSpec(false), variants: {} })).toContain(
      '  · This spec has no variants, which are planted bugs that test it. See\n    docs/tutorials/modelling-a-protocol.md.\n',
    );
  });
});

/** A counter that stops at 2, and must stay below a limit. Its variant has another rule. */
const counterSpec = (limit: number, mayRise = (_: number) => true): Spec =>
  spec(counter, {
    about,
    properties: [invariant(LOW, ({ n }) => n < limit)],
    variants: { bug: { set: { mayRise }, violates: LOW } },
  });

test('a spec can accept the warning', async () => {
  const accepted = { ...sameSpec(true), accept: { 'variant-not-caught: bug': 'for later' } };
  expect(await check(accepted, ['--strict'])).toMatchObject({ ...MISSED, code: 0, warnings: [] });
});

test.each(['--set writes=2', '--scope only', '--strategy dfs', '--engine reference'])(
  'the variants are skipped with %s',
  async (options) => {
    const scoped = { ...cacheSpec('fifo'), scopes: { only: {} } };
    expect(await check(scoped, options.split(' '))).toMatchObject({
      statuses: undefined,
      limits: [],
    });
  },
);

test('the variants are skipped after a violation, and on real servers', async () => {
  expect(await check(counterSpec(2))).toMatchObject({ code: 1, statuses: undefined, limits: [] });
  const onServers: SearchRunner = async (...args) => ({
    ...(await checkConfiguration(...args)),
    hasServers: true,
  });
  expect(await check(counterSpec(3), [], { check: onServers })).toMatchObject({ limits: [] });
});

test.each([
  [3, 20_000],
  [10_000, 40_000],
  [1_000_000, 250_000],
])('after a pass with %i states, a variant may have %i', async (states, limit) => {
  const resized: SearchRunner = async (...args) => ({
    ...(await checkConfiguration(...args)),
    states,
  });
  expect((await check(counterSpec(3), [], { check: resized })).limits).toEqual([limit]);
});

test('a trace decides a variant that is too deep for its budget, but a damaged one does not', async () => {
  const options = ['--strict', '--max-states', '9'];
  expect(await check(counterSpec(20), options, await withTrace(counterSpec(20)))).toMatchObject(
    CAUGHT,
  );
  const files = new Map([['counterexamples/counter/bug.json', '{']]);
  expect(await check(counterSpec(20), options, { files })).toMatchObject(UNDECIDED);
});

test('a variant that cannot be checked leaves the pass intact', async () => {
  const throws = counterSpec(3, () => {
    throw new Error('broken');
  });
  expect(await check(throws, ['--strict'])).toMatchObject(UNDECIDED);
  const impure = counterSpec(3, () => Math.random() < 2);
  expect(await check(impure, ['--strict'])).toMatchObject(UNDECIDED);
});

test('Ctrl-C during the search of a variant ends the command', async () => {
  let interrupt = () => {};
  const outside: Outside = {
    onInterrupt: (stop) => {
      interrupt = stop;
    },
    check: (configuration, options) => {
      if (configuration.variant !== undefined) interrupt();
      return checkConfiguration(configuration, options);
    },
  };
  expect(await check(counterSpec(1e9), [], outside)).toMatchObject({ ...UNDECIDED, code: 130 });
});

test('a violation of another property does not count, not even in a trace', async () => {
  const specOf = (violates: string) =>
    spec(counter, {
      about,
      properties: [invariant(LOW, ({ n }) => n < 3), invariant('is natural', ({ n }) => n >= 0)],
      bounds: { n: atMostOverall(4, ({ n }) => n) },
      scopes: { small: {}, large: { n: 5 } },
      variants: { bug: { set: { mayRise: true }, violates } },
    });
  expect(await check(specOf('is natural'), [], await withTrace(specOf(LOW)))).toMatchObject(MISSED);
});

test('a variant may make a witness unreachable', async () => {
  const specOf = (limit: number) =>
    spec(counter, {
      about,
      properties: [reachable('it rises', ({ n }) => n > limit)],
      variants: { bug: { set: { mayRise: (n) => n < 1 }, violates: 'it rises' } },
    });
  expect(await check(specOf(1))).toMatchObject(CAUGHT);
  expect(await check(specOf(0))).toMatchObject(MISSED);
});

test('the trace of a liveness violation is judged by the present goal', async () => {
  const specOf = (goal: number) =>
    spec(counter, {
      about,
      properties: [eventually('it rises', ({ n }) => n >= goal, { fairness: weak('rise') })],
      variants: { bug: { set: { mayRise: (n) => n < 1 }, violates: 'it rises' } },
    });
  const outside = await withTrace(specOf(2));
  expect(await check(specOf(2), [], outside)).toEqual({ ...CAUGHT, limits: [] });
  expect(await check(specOf(1), [], outside)).toMatchObject(MISSED);
});

describe('a deep scope', () => {
  const specOf = (limit: number) =>
    spec(counter, {
      about,
      properties: [invariant(LOW, ({ n }) => n < limit)],
      bounds: { n: atMostOverall(4, ({ n }) => n) },
      scopes: { small: {}, deep: { n: 30 } },
      variants: { bug: { set: { mayRise: true }, violates: LOW } },
    });

  test('does not count for check, --variant or --all, even with a trace', async () => {
    const outside = await withTrace(specOf(20), '--scope', 'deep');
    expect(await check(specOf(20), [], outside)).toMatchObject(MISSED);
    for (const option of ['--variant=bug', '--all']) {
      const { out } = await run(['check', 'counter', option], [specOf(20)], outside);
      expect(out).toContain('but within these bounds it does not');
    }
  });
});

test('the variant of code with live fakes is searched within the present bounds', async () => {
  class Store {
    count = 0;
    async read() {
      return this.count;
    }
    async write(count: number) {
      this.count = count;
    }
    async increment() {
      this.count++;
    }
  }
  const add = async (
    { store }: { store: Omit<Store, 'count'> },
    { isAtomic }: { isAtomic: boolean },
  ) => (isAtomic ? store.increment() : store.write((await store.read()) + 1));
  const model = inEveryOrder({
    name: 'adding',
    parameters: { isAtomic: true },
    world: () => ({ store: new Store() }),
    tasks: { ann: add, bob: add },
  });
  const specOf = (preemptions: number) =>
    spec(model, {
      about: 'two increments',
      properties: [atEnd('both count', ({ store }) => store.count === 2)],
      scopes: { only: { preemptions } },
      variants: { bug: { set: { isAtomic: false }, violates: 'both count' } },
    });
  const outside = await withTrace(specOf(1));
  expect(await check(specOf(1), [], outside)).toMatchObject(CAUGHT);
  expect(await check(specOf(0), [], outside)).toMatchObject(MISSED);
});
