import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import '../../../../checker/commands/library/vitest.ts';
import {
  behaviour,
  inEveryOrder,
  integer,
  invariant,
  spec,
  system,
} from '../../../../checker/index.ts';
import type { VariantSearch } from '../../../../checker/language/spec/variant.ts';
import type { Respond } from '../../../../checker/output/explorer/server.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { run } from '../cli/fake-io.ts';

const tree = system({
  name: 'tree',
  parameters: { height: integer(2, { from: 1, to: 30 }) },
  define: ({ height }) =>
    behaviour(
      { path: '' },
      { grow: ({ path }) => path.length < height && [{ path: `${path}a` }, { path: `${path}b` }] },
    ),
});

const LOW = 'it stays low';

/** Breadth-first search needs a million states for the violation, and the other strategies need a few dozen. */
const specWith = (search: VariantSearch, warning = 99) =>
  spec(tree, {
    about: 'a tree of limited height',
    properties: [
      invariant(LOW, ({ path }) => path.length < 20),
      invariant('it stays very low', ({ path }) => path.length < warning),
    ],
    variants: { tall: { set: { height: 20 }, violates: LOW, search } },
  });

const DECLARED: VariantSearch = { strategy: 'random', seed: 7, maxStates: 500 };
const MISSED = 'The variant declares that its violation is found within 5 states, but it was not.';

/** The options with which a command first searches the variant. */
async function optionsOf(line: string) {
  const searches: object[] = [];
  await run(line.split(' '), [specWith(DECLARED)], {
    check(configuration, options) {
      const { strategy, seed, limits } = options;
      if (configuration.variant) searches.push({ strategy, seed, maxStates: limits.states });
      return checkConfiguration(configuration, options);
    },
  });
  return searches[0];
}

test.each([
  ['check --all', {}],
  ['check tree --variant tall', {}],
  ['check tree --variant tall --strategy bfs', { strategy: 'bfs' }],
  ['check tree --variant tall --engine reference', { strategy: 'bfs' }],
  ['check tree --variant tall --seed 1', { seed: 1 }],
  ['check tree --variant tall --max-states 900', { maxStates: 900 }],
  ['check tree --variant tall --for 1m', { maxStates: undefined }],
])('%s uses the declared search, except for explicit options', async (line, overridden) => {
  expect(await optionsOf(line)).toEqual({ ...DECLARED, ...overridden });
});

test('the explorer uses the declared search', async () => {
  const respond = await new Promise<Respond>((onServe) =>
    run(['explore', 'tree'], [specWith(DECLARED)], { onServe }),
  );
  const query = new URLSearchParams({ spec: 'tree', variant: 'tall', shows: LOW });
  const { choices } = JSON.parse((await respond('/find', String(query))) ?? '').found;
  expect(choices).toHaveLength(20);
  // Breadth-first search would take the first choice in every step.
  expect(choices).toContain(1);
});

test('check uses the declared search, except for explicit options', async () => {
  const traceWith = async (options: object) =>
    (await check(specWith(DECLARED), { variant: 'tall', ...options })).counterexample?.text;
  const declared = await traceWith({});
  expect(declared).toContain('20 steps');
  expect(await traceWith({ seed: 7 })).toBe(declared);
  expect(await traceWith({ seed: 1 })).not.toBe(declared);
  const breadthFirst = { variant: 'tall', strategy: 'bfs' } as const;
  expect(await check(specWith(DECLARED), breadthFirst)).toMatchObject({ missedLimit: 500 });
  const limited = await check(specWith(DECLARED), { ...breadthFirst, limits: { states: 900 } });
  expect([limited.states, limited.missedLimit]).toEqual([900, undefined]);
});

test.each([
  ['nothing else is violated', 99, 3],
  ['another property is violated', 3, 1],
])('a variant fails if its own limit ends the search, and %s', async (_, warning, code) => {
  const tooSmall = specWith({ strategy: 'random', maxStates: 5 }, warning);
  const alone = await run('check tree --variant tall'.split(' '), [tooSmall]);
  expect(alone.out).toContain('variant tall  NOT as expected');
  expect(alone.code).toBe(code);
  const all = await run('check --all --update'.split(' '), [tooSmall]);
  expect(all.out).toContain('✗ tree tall');
  expect(all.code).toBe(1);
  for (const { out } of [alone, all]) expect(out.replaceAll(/\s+/g, ' ')).toContain(MISSED);
  const variant = { variant: 'tall' };
  await expect(expect(tooSmall).toBeViolated(variant)).rejects.toThrow(MISSED);
  await expect(expect(tooSmall).not.toBeViolated(variant)).rejects.toThrow(MISSED);
});

test('an explicit limit leaves a variant undecided', async () => {
  const { code, out } = await run('check --all --max-states 10'.split(' '), [specWith(DECLARED)]);
  expect([code, out]).toEqual([3, expect.stringContaining('? tree tall')]);
});

test.each<[object, string]>([
  [{ strategy: 'guidde' }, 'Did you mean guided?'],
  [{ states: 5 }, 'field of variants.tall.search named "states"'],
  [
    { seed: -1 },
    'variants.tall.search.seed is -1; it must be a whole number from 0 to 4294967295.',
  ],
  [
    { maxStates: 0 },
    'variants.tall.search.maxStates is 0; it must be a whole number of at least 1.',
  ],
  [{ strategy: 'random' }, 'variants.tall.search needs maxStates'],
])('the search %j is rejected', (search, message) => {
  expect(() => specWith(search)).toThrow(message);
});

test('re-executed code has no strategies', () => {
  const live = inEveryOrder({ name: 'live', world: () => ({}), tasks: { ann: async () => {} } });
  const declare = () =>
    spec(live, {
      about: 'a task with live fakes',
      properties: [invariant('is true', () => true)],
      variants: { deep: { violates: 'is true', search: { strategy: 'guided' } } },
    });
  expect(declare).toThrow('live: variant deep declares the strategy guided');
});
