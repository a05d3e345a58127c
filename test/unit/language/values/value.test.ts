import fc from 'fast-check';
import { is, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import { value } from '../../../../checker/language/values/value.ts';

const vote = value({ term: 1, by: 'a' });
/** The same value as an ordinary Record. */
const record = Record({ term: 0, by: '' })(vote);
const asRecord = (one: object) => (Record.isRecord(one) ? one : record);

test('a value can be changed and read like a Record, and like an object', () => {
  const merged = asRecord(vote).merge({ term: 2 });
  expect({ ...merged }).toEqual({ term: 2, by: 'a' });
  expect(merged.get('term')).toBe(2);
  expect({ ...asRecord(vote).withMutations((one) => one.set('term', 3)) }).toEqual({
    term: 3,
    by: 'a',
  });
  expect(asRecord(vote).set('term', 1)).toBe(vote);
  expect(vote.term).toBe(1);
});

test('values are equal if their fields are, in any order, and hash as Records do', () => {
  expect(Set([vote]).has(value({ by: 'a', term: 1 }))).toBe(true);
  expect(is(vote, value({ term: 1, by: 'b' }))).toBe(false);
  expect(is(vote, value({ term: 1 }))).toBe(false);
  expect(asRecord(vote).hashCode()).toBe(record.hashCode());
});

test('any fields give the hash that Immutable.js gives them', () => {
  const items = fc.oneof(
    fc.double(),
    fc.integer(),
    fc.string(),
    fc.constantFrom(null, true, vote, Set([1])),
  );
  fc.assert(
    fc.property(
      fc.dictionary(fc.stringMatching(/^x\w*$/), items, { noNullPrototype: true }),
      (fields) => {
        expect(asRecord(value(fields)).hashCode()).toBe(Record(fields)().toSeq().hashCode());
      },
    ),
  );
});

test('a value is immutable', () => {
  expect(() => Object.assign(vote, { term: 2 })).toThrow(TypeError);
});

test('objects with contents but without fields are rejected, since all would be equal', () => {
  for (const one of [new globalThis.Set(['a']), new Date(0), []])
    expect(() => value(one)).toThrow(`value: ${one.constructor.name} has no fields to compare`);
  expect(is(value({}), value({}))).toBe(true);
});
