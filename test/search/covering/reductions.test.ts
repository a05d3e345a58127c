import { expect, test } from 'vitest';
import { observe, type Spec, spec, vocabulary } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { differencesFrom, withTuning } from '../../fuzz/any-network/compare.ts';
import { unreducedSearch } from '../../fuzz/any-network/unreduced.ts';

// Random protocols seldom have these patterns.

type Message = { readonly kind: 'ask' | 'reply'; readonly about: string };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'one' | 'other'>();

function expectViews(one: Spec, count: number): void {
  const configuration = configure(one);
  const expected = unreducedSearch(configuration, 100)!;
  expect(expected.views.size).toBe(count);
  expect(
    withTuning({ shallow: 0, unguessed: 1 }, () => differencesFrom(expected, configuration, false)),
  ).toEqual([]);
}

const definition = { about: 'a pattern', properties: [], network: 'any' } as const;

test('requests that differ only in the replies that they cause are not equivalent', () => {
  const one = role<string>({
    initial: () => '',
    actions: {
      ask: (at, { all }) =>
        at === '' &&
        ['x', 'y'].map((about) => step(about, sendAll(all('other'), { kind: 'ask', about }))),
    },
    on: { reply: (at, { about }) => at.length === 1 && step(at + about) },
  });
  const other = role<boolean>({
    initial: () => false,
    on: {
      ask: (done, { from, about }) => !done && step(true, send(from, { kind: 'reply', about })),
    },
  });
  const roles = { one: { count: 1, role: one }, other: { count: 1, role: other } };
  // The start, and for each request: sent, served and replied to.
  expectViews(spec(protocol({ name: 'echo', roles: () => roles }), definition), 1 + 2 * 3);
});

test('an event that leaves the history unchanged is not silent if a later one can undo it', () => {
  const once = role<boolean>({
    initial: () => false,
    actions: { act: (done) => !done && step(true) },
  });
  const roles = { one: { count: 1, role: once }, other: { count: 1, role: once } };
  const model = observe(protocol({ name: 'last', roles: () => roles }), {
    initial: { seen: 'one' },
    note: { one: () => 'one', other: () => 'other' },
    record: (_, seen: string) => ({ seen }),
  });
  // Once both have acted, either may have been the last.
  expectViews(spec(model, definition), 3 + 2);
});
