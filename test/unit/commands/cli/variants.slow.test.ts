import { expect, test } from 'vitest';
import {
  behaviour,
  integer,
  invariant,
  reachable,
  rulebook,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { run } from './fake-io.ts';

const rules = rulebook({ mayRise: (n: number) => n < 2, isRight: (n: number) => n >= 0 });

/** A number that rises as far as a rule allows, in steps of a parameter. */
const rising = system({
  name: 'rising',
  rules,
  parameters: { by: integer(1, { from: 1, to: 9 }) },
  define: ({ by }) =>
    behaviour({ x: 0 }, { rise: ({ x }) => rules.isRight(x) && rules.mayRise(x) && { x: x + by } }),
});

const specOf = (limit: number): Spec =>
  spec(rising, {
    about: 'a number that stays low',
    properties: [
      invariant('it stays low', ({ x }) => x <= limit),
      reachable('it rises', ({ x }) => x > 0),
    ],
    variants: {
      'rises always': { set: { mayRise: (n) => n < 9 }, violates: 'it stays low' },
      'is never wrong': { set: { isRight: true }, violates: 'it stays low' },
      'in large steps': { set: { by: 4 }, violates: 'it stays low' },
      'in large steps, always': { set: { by: 4, mayRise: (n) => n < 9 }, violates: 'it stays low' },
      'stands still': { set: { mayRise: false }, violates: 'it rises' },
    },
  });

const TOO = 'the original model violates it too';
const check = async (variant: string, limit: number) => {
  const { out, code } = await run(['check', 'rising', '--variant', variant], [specOf(limit)]);
  return { out, headline: /(?<=^ {2})[A-Z]{5,} .*/m.exec(out)?.[0], code };
};

test.each(['rises always', 'in large steps'])('%s: only the variant is wrong', async (variant) => {
  const { headline, code } = await check(variant, 2);
  expect(headline).toBe(`VIOLATED  rising, variant ${variant}  as expected`);
  expect(code).toBe(1);
});

test('the correct form with the other settings of the variant is wrong, too', async () => {
  const { headline } = await check('in large steps, always', 2);
  expect(headline).toBe(`VIOLATED  rising, variant in large steps, always  ${TOO}`);
});

test('if the original model fails too, the report of a variant notes that, and that its rule had no effect', async () => {
  const { out, headline } = await check('is never wrong', 1);
  expect(headline).toBe(`VIOLATED  rising, variant is never wrong  ${TOO}`);
  expect(out).toContain('the replaced rules returned the same values as the original ones.');
  expect(out).toContain('The original model also violates "it stays low"');
});

test('a witness that only the variant misses', async () => {
  const { headline } = await check('stands still', 2);
  expect(headline).toBe(
    'UNTESTED  rising, variant stands still  "it rises" is unreachable, as expected',
  );
});

test('--all fails for each variant that shows nothing', async () => {
  const states = async (limit: number) => {
    const { out, code } = await run(
      ['check', '--all', '--update', '--format', 'json'],
      [specOf(limit)],
    );
    const { checks } = JSON.parse(out);
    return { code, states: checks.map(({ state }: { state: string }) => state) };
  };
  expect(await states(1)).toEqual({
    code: 1,
    states: ['failed', 'failed', 'failed', 'failed', 'failed', 'passed'],
  });
  // Without its change, `is never wrong` is the model itself, which holds.
  expect(await states(2)).toEqual({
    code: 1,
    states: ['passed', 'passed', 'failed', 'passed', 'failed', 'passed'],
  });
});

test.each([
  ['is never wrong', 1, TOO],
  // The original model allows none of these steps, but reaches the violation in others.
  ['in large steps', 0, TOO],
  ['rises always', 2, 'as expected'],
])(
  'after another strategy, %s is still compared with the original model',
  async (variant, limit, remark) => {
    const line = ['check', 'rising', '--variant', variant, '--strategy', 'dfs'];
    const { out } = await run(line, [specOf(limit)]);
    expect(out).toContain(`VIOLATED  rising, variant ${variant}  ${remark}`);
  },
);

/** A model with a single path to each state, so that no breadth-first search comes near its violation. */
const tree = system({
  name: 'tree',
  rules,
  define: () =>
    behaviour(
      { path: '' },
      {
        grow: ({ path }) =>
          rules.isRight(path.length - 30) || path.length < 30
            ? [{ path: `${path}a` }, { path: `${path}b` }]
            : false,
      },
    ),
});

/** Runs a variant whose violation is 31 steps deep, and records the searches of the original model. */
async function deep(isRight: boolean) {
  const treeSpec = spec(tree, {
    about: 'a tree of limited height',
    rules: { isRight },
    properties: [invariant('it stays low', ({ path }) => path.length <= 30)],
    variants: {
      tall: { set: { isRight: true }, violates: 'it stays low', search: { strategy: 'dfs' } },
    },
  });
  const controls: object[] = [];
  const { out } = await run(['check', 'tree', '--variant', 'tall'], [treeSpec], {
    async check(configuration, options) {
      const result = await checkConfiguration(configuration, options);
      if (configuration.variant === undefined) controls.push(result);
      return result;
    },
  });
  return { out, controls };
}

test('the control search after a deep violation is limited in states', async () => {
  const { out, controls } = await deep(false);
  expect(out).toContain('VIOLATED  tree, variant tall  as expected');
  expect(controls).toMatchObject([{ strategy: 'bfs', states: 20_000, stopped: 'states' }]);
});

test('a deep counterexample that the original model allows too needs no control search', async () => {
  const { out, controls } = await deep(true);
  expect(out).toContain(`VIOLATED  tree, variant tall  ${TOO}`);
  expect(controls).toEqual([]);
});
