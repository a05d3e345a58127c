import { List, Map, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system, value } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';
import { searchSpec } from '../../unit/search/search-spec.ts';

/** Checks a system in which one action puts a value into the state. */
const checked = (value: unknown, engine: 'fast' | 'reference' = 'fast') =>
  searchSpec(
    spec(
      system({
        name: 'holder',
        define: () =>
          behaviour<{ held: unknown }>(
            { held: 0 },
            { take: ({ held }) => held === 0 && { held: value } },
          ),
      }),
      { about: 'holds a value', properties: [invariant('it is held', () => true)] },
    ),
    { engine },
  );

const debit = { kind: 'debit' };

test('a set of plain objects is rejected: has never finds an equal one', async () => {
  await expect(checked(Set([debit]))).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ModelError: holder: action "take": The state or message at .held is a Set with a member that is, or contains, a plain object or array: {kind debit}. Immutable.js compares these by identity, so \`has\` never finds an equal one. Wrap an object in value({ … }), which compares by content, and use a List instead of an array.]`,
  );
});

test('a map with plain objects as keys is rejected', async () => {
  await expect(checked(Map([[debit, 1]]))).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ModelError: holder: action "take": The state or message at .held is a Map with a key that is, or contains, a plain object or array: {kind debit}. Immutable.js compares these by identity, so \`get\` never finds an equal one. Wrap an object in value({ … }), which compares by content, and use a List instead of an array.]`,
  );
});

test.each([
  ['an array in a set', Set([[1, 2]])],
  ['a list of plain objects in a set', Set([List([debit])])],
  ['a record of a plain object in a set', Set([Record({ of: debit })()])],
  ['a map to plain objects in a set', Set([Map({ a: debit })])],
])('%s is rejected by both engines', async (_, value) => {
  for (const engine of ['fast', 'reference'] as const)
    await expect(checked(value, engine)).rejects.toThrow('Wrap an object in value({ … })');
});

test.each([
  ['records in a set', Set([Record({ kind: 'debit' })()])],
  ['lists as keys', Map([[List([1, 2]), 1]])],
  [
    'a key of 3,000 characters',
    Map([[Set(Array.from({ length: 150 }, (_, at) => `server number ${at}`)), 1]]),
  ],
  ['plain objects in a list', List([debit])],
  ['plain objects as values of a map', Map({ a: debit })],
])('%s are values', async (_, value) => {
  expect(await checked(value)).toMatchObject({ outcome: 'holds', states: 2 });
});

test.each([
  ['a promise', async () => ({ held: 1 })],
  [
    'a generator',
    function* () {
      yield { held: 1 };
    },
  ],
])('an action that returns %s is rejected', async (_, take) => {
  const strange = system({
    name: 'strange',
    // As in a file without type checks.
    define: () => behaviour<{ held: number }>({ held: 0 }, { take: take as never }),
  });
  const configuration = configure(
    spec(strange, {
      about: 'returns no fields',
      properties: [invariant('it is 0', ({ held }) => held === 0)],
    }),
  );
  for (const engine of ['fast', 'reference'] as const)
    await expect(checkConfiguration(configuration, searching('bfs', { engine }))).rejects.toThrow(
      /action "take" returned .*Return an object with the changed fields/,
    );
});

test('{ ...one } copies the fields of a value, also those that are named like methods of Records', async () => {
  const vote = value({ kind: 'vote', entries: 1 });
  expect({ ...vote, entries: 2 }).toEqual({ kind: 'vote', entries: 2 });
  expect(Set([value({ ...vote, entries: 2 })]).has(value({ entries: 2, kind: 'vote' }))).toBe(true);
  expect((await checked(vote)).states).toBe(2);
  expect(() => value({ get: 1 })).toThrow('value: a field cannot be named get');
});

test('a Record that was spread is rejected: none of its fields was copied', async () => {
  const Vote = Record({ kind: 'vote' });
  await expect(checked({ ...Vote(), kind: 'no' })).rejects.toThrow('{ ...record.toObject() }');
});
