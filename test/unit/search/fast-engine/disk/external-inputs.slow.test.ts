import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import {
  atMost,
  each,
  invariant,
  type Spec,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';

const home = mkdtempSync(join(tmpdir(), 'holds-disk-'));
afterAll(() => rmSync(home, { recursive: true }));

const { role, protocol, step, send } = vocabulary<
  { readonly kind: 'raise'; readonly by: number },
  'counter'
>();

/** Numbers that a module may take from outside of the program. */
const FIRST = { start: 0, most: 6, by: 1, sent: 1, allowed: 20, bound: 8 };

/** Two counters whose functions depend on these numbers. */
function countersWith(outside: typeof FIRST): Spec {
  const counter = role<number>({
    initial: () => outside.start,
    actions: {
      count: (value) => value < outside.most && step(value + outside.by),
      ask: (value, { self }) =>
        value === 3 && step(4, send(self, { kind: 'raise', by: outside.sent })),
    },
    on: { raise: (value, { by }) => step(value + by) },
  });
  return spec(
    protocol({ name: 'counters', roles: () => ({ counter: { count: 2, role: counter } }) }),
    {
      about: 'two counters',
      properties: [
        invariant(
          'small',
          each('counter', (value) => value < outside.allowed),
        ),
      ],
      bounds: { value: atMost(20, 'counter', (value) => (value > outside.bound ? 21 : 0)) },
    },
  );
}

test.each([
  ['an initial state', { start: 1 }],
  ['an action', { most: 5 }],
  ['an action', { by: 2 }],
  ['a message', { sent: 2 }],
  ['a bound', { bound: 5 }],
  ['a property', { allowed: 6 }],
])('a folder gives no result for a model in which %s has changed: %o', async (_, change) => {
  const disk = { folder: mkdtempSync(join(home, 'search-')), interval: 0 };
  const options = { strategy: 'bfs', seed: 0, purpose: 'engine test', limits: {}, disk } as const;
  const runSearch = (outside: typeof FIRST) =>
    checkConfiguration(configure(countersWith(outside)), options);
  expect(await runSearch(FIRST)).toMatchObject({ outcome: 'holds' });
  expect(await runSearch(FIRST)).toMatchObject({ outcome: 'holds' });
  await expect(runSearch({ ...FIRST, ...change })).rejects.toThrow(
    'the functions of the model return different results',
  );
});
