import { expect, test } from 'vitest';
import {
  behaviour,
  integer,
  invariant,
  rulebook,
  spec,
  system,
} from '../../../../checker/index.ts';
import { jsonOf, textOf } from './report.ts';

/** The quota is 3, so a `limit` of 4 is a bug, which takes a fourth round to show. */
function quota(limit: number, set: { rounds: number; mayGrant?: true; amount?: number }) {
  const rules = rulebook({ mayGrant: (used: number) => used < limit, amount: (): number => 1 });
  const model = system({
    name: 'quota',
    rules,
    parameters: { rounds: integer(3, { from: 1, to: 5 }) },
    define: ({ rounds }) =>
      behaviour(
        { used: 0 },
        {
          grant: ({ used }) =>
            used < rounds && rules.mayGrant(used) && { used: used + rules.amount() },
        },
      ),
  });
  return spec(model, {
    about: 'a quota',
    properties: [invariant('within', ({ used }) => used <= 3)],
    accept: { 'constant-rule': 'three rounds stay within the quota' },
    variants: { bug: { set, violates: 'within' } },
  });
}

test.each([
  ['the same trace', quota(4, { mayGrant: true, rounds: 4 })],
  ['a longer trace', quota(4, { amount: 2, rounds: 4 })],
])(
  'a variant does not count if its settings break the original model by %s',
  async (_, subject) => {
    expect(await jsonOf(subject, '--strict')).toMatchObject({
      code: 1,
      warnings: ['variant-fails-anyway: bug'],
    });
    expect(await textOf(subject)).toMatch(
      /! 0 of 1 planted bug caught.*--set rounds=4 --property within/,
    );
  },
);

test('a variant says if it was caught beyond the scopes', async () => {
  const subject = quota(3, { mayGrant: true, rounds: 4 });
  expect(await textOf(subject, '--details')).toContain('caught; only with larger bounds');
  expect(await textOf(subject, '--details')).toMatch(
    /✓ 1 planted bug caught.*larger bounds than any scope that ran: rounds=4\./,
  );
  expect(await jsonOf(subject, '--strict')).toMatchObject({ code: 0 });
});

test.each([
  ['changes only settings', quota(4, { rounds: 4 })],
  ['does not need its larger bound', quota(3, { amount: 2, rounds: 4 })],
  [
    'is smaller than another scope',
    { ...quota(3, { mayGrant: true, rounds: 4 }), scopes: { small: {}, large: { rounds: 5 } } },
  ],
])('a variant that %s simply counts', async (_, subject) => {
  const text = await textOf(subject);
  expect(text).toContain('✓ 1 planted bug caught');
  expect(text).not.toContain('larger bounds');
});
