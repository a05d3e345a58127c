import { expect, test } from 'vitest';
import { behaviour, integer, invariant, spec, system } from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { run } from './fake-io.ts';

/** The variant is violated after one step, but only if `size` is one of `badSizes`. */
const counterSpec = (...badSizes: readonly number[]) =>
  spec(
    system({
      name: 'counter',
      parameters: { size: integer(50, { from: 1, to: 50 }), isGuarded: true },
      define: ({ size, isGuarded }) =>
        behaviour<{ readonly at: number }>(
          { at: 0 },
          {
            up: ({ at }) => at < size && { at: at + 1 },
            down: ({ at }) => at === 0 && !isGuarded && badSizes.includes(size) && { at: -1 },
          },
        ),
    }),
    {
      about: 'a counter',
      properties: [invariant('never negative', ({ at }) => at >= 0)],
      scopes: { large: { size: 50 }, medium: { size: 5 }, small: { size: 2 } },
      variants: { unguarded: { set: { isGuarded: false }, violates: 'never negative' } },
    },
  );

const TRACE = 'counterexamples/counter/unguarded.json';

/** Runs `check --all`, and returns the files and the result of the variant. */
async function checkAll(
  badSizes: readonly number[],
  options: string,
  before = new Map<string, string>(),
) {
  const words = `check --all --format json ${options}`.trim().split(' ');
  const { out, files } = await run(words, [counterSpec(...badSizes)], { files: new Map(before) });
  const { state, outcome, problems } = JSON.parse(out).checks[1];
  return { files, variant: { state, outcome, problems } };
}

const committed = async (...badSizes: readonly number[]) =>
  (await checkAll(badSizes, '--update')).files;

// The first scope alone has 51 states.
test('a variant is searched first in the scope of its committed trace', async () => {
  const files = await committed(5);
  expect((await checkAll([5], '--max-states 20', files)).variant.state).toBe('passed');
  files.delete(TRACE);
  expect((await checkAll([5], '--max-states 20', files)).variant.state).toBe('undecided');
});

// Otherwise no later row is printed until nearly all searches have ended, and Ctrl-C waits for the start of each.
test('a variant with a committed trace is searched before the next spec', async () => {
  const specs = [counterSpec(5), { ...counterSpec(5), name: 'next' }];
  const searches: string[] = [];
  const check: typeof checkConfiguration = (configuration, options) => {
    searches.push([configuration.spec, configuration.variant].join(' ').trim());
    return checkConfiguration(configuration, options);
  };
  await run(['check', '--all'], specs, { files: await committed(5), check });
  expect([...new Set(searches)]).toEqual([
    'counter',
    'counter unguarded',
    'next',
    'next unguarded',
  ]);
});

test.each([
  ['an earlier', 50],
  ['a later', 2],
])('a violation that has moved to %s scope is found there', async (_, size) => {
  const { variant } = await checkAll([size], '', await committed(5));
  expect(variant.outcome).toBe('violated');
  expect(variant.problems).toContain(`${TRACE} is out of date.`);
});

test('a variant that is no longer violated fails as it does without a trace', async () => {
  const { variant } = await checkAll([], '', await committed(5));
  expect(variant).toMatchObject({ state: 'failed', outcome: 'holds' });
  expect(variant).toEqual((await checkAll([], '')).variant);
});

test('a damaged trace is reported as out of date', async () => {
  const { variant } = await checkAll([5], '', (await committed(5)).set(TRACE, '{'));
  expect(variant.outcome).toBe('violated');
  expect(variant.problems).toContain(`${TRACE} is out of date.`);
});

test('--update writes the same files as it does without committed ones', async () => {
  const before = await committed(5);
  const { files } = await checkAll([50, 5], '--update', before);
  expect(files).toEqual(await committed(50, 5));
  expect(files.get(TRACE)).not.toBe(before.get(TRACE));
});
