import { createRequire } from 'node:module';
import fc from 'fast-check';
import * as immutable from 'immutable';
import { beforeAll, expect, test } from 'vitest';
import { speedUpImmutable } from '../../../../checker/language/values/fast-immutable.ts';
import { ProcessId } from '../../../../checker/language/values/process-id.ts';

type Copy = typeof immutable;

/** A second copy of Immutable.js, which keeps its own methods. */
const original: Copy = createRequire(import.meta.url)('immutable/dist/immutable.min.js');

/** Makes the same value with any copy. */
type Made = (copy: Copy) => unknown;

/** The record classes of a copy. Some have the same fields, in the same or another order; some have the same name. */
const classesOf = (copy: Copy) => [
  copy.Record({ a: 0, b: 'x' }, 'One'),
  copy.Record({ a: 0, b: 'x' }, 'One'),
  copy.Record({ b: 'x', a: 0 }, 'Other'),
  copy.Record({ a: 1, b: undefined }),
  copy.Record({ a: null, c: 'a name with more than sixteen letters' }),
  copy.Record({}),
];
const classes = new Map([immutable, original].map((copy) => [copy, classesOf(copy)]));

const IDS = ProcessId.forRole('p', 2);

const { record: records, value: values } = fc.letrec<{ value: Made; record: Made }>((tie) => {
  const simple = fc.constantFrom<unknown>(
    0,
    -0,
    1,
    1.5,
    Number.NaN,
    'x',
    'p-1',
    '',
    null,
    undefined,
    true,
    ...IDS,
  );
  const several = fc.array(tie('value'), { maxLength: 3 });
  return {
    value: fc.oneof(
      { maxDepth: 1 },
      simple.map(
        (one): Made =>
          () =>
            one,
      ),
      tie('record'),
      several.map(
        (all): Made =>
          (copy) =>
            copy.Set(all.map((one) => one(copy))),
      ),
      several.map(
        (all): Made =>
          (copy) =>
            copy.List(all.map((one) => one(copy))),
      ),
    ),
    // Names that a class does not have are ignored.
    record: fc
      .tuple(fc.nat(5), fc.dictionary(fc.constantFrom('a', 'b', 'c', 'd'), tie('value')))
      .map(
        ([number, fields]): Made =>
          (copy) => {
            const made = Object.entries(fields).map(([name, one]) => [name, one(copy)]);
            return classes.get(copy)?.[number]?.(Object.fromEntries(made));
          },
      ),
  };
});

const { equals, hashCode } = immutable.Record({})();
const smallNode: object = Object.getPrototypeOf(Reflect.get(immutable.Map([[0, 0]]), '_root'));

// Other test files share this copy of Immutable.js, so it gets its own methods back.
beforeAll(() => {
  const saved = [immutable.Record.prototype, smallNode].map(
    (owner) => [owner, Object.getOwnPropertyDescriptors(owner)] as const,
  );
  speedUpImmutable();
  return () => {
    for (const [owner, methods] of saved) Object.defineProperties(owner, methods);
  };
});

test('records are equal, and have the same hashes, as with the methods of Immutable.js', () => {
  const record = immutable.Record({})();
  expect([equals, hashCode]).not.toContain(record.equals);
  expect([equals, hashCode]).not.toContain(record.hashCode);
  let equal = 0;
  fc.assert(
    fc.property(records, records, (one, other) => {
      const same = original.is(one(original), other(original));
      if (same) equal++;
      expect(immutable.is(one(immutable), other(immutable))).toBe(same);
      expect(immutable.hash(one(immutable))).toBe(original.hash(one(original)));
    }),
    { numRuns: 2000 },
  );
  expect(equal).toBeGreaterThan(50);
});

test('a record gives a default for a field without a value, and the fallback for any other name', () => {
  const record = immutable.Record<{ a: number; b: number | undefined }>({ a: 1, b: undefined })({
    b: 2,
  });
  const names = ['a', 'b', 'c', 'constructor', '__proto__', '0'];
  expect(names.map((name) => record.get(name as 'a', 7))).toEqual([1, 2, 7, 7, 7, 7]);
});

test('a small Map finds the keys that it finds with the methods of Immutable.js', () => {
  let found = 0;
  fc.assert(
    fc.property(fc.array(values, { minLength: 1, maxLength: 8 }), values, (keys, sought) => {
      const indexIn = (copy: Copy) =>
        copy.Map(keys.map((key, index) => [key(copy), index])).get(sought(copy), -1);
      if (indexIn(original) >= 0) found++;
      expect(indexIn(immutable)).toBe(indexIn(original));
    }),
    { numRuns: 2000 },
  );
  expect(found).toBeGreaterThan(50);
});
