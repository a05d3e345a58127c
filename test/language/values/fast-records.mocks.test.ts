import { createRequire } from 'node:module';
import fc from 'fast-check';
import * as immutable from 'immutable';
import { expect, test } from 'vitest';
import { speedUpRecords } from '../../../checker/language/values/fast-records.ts';

type Copy = typeof immutable;

/** A second copy of Immutable.js, in which records keep their own methods. */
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

const { record: records } = fc.letrec<{ value: Made; record: Made }>((tie) => {
  const simple = fc.constantFrom(0, -0, 1, 1.5, Number.NaN, 'x', 'y', '', null, undefined, true);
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

test('the library leaves Immutable.js as it is', async () => {
  const methods = () => Object.entries(immutable.Record.prototype);
  const before = methods();
  const { check } = await import('../../../checker/commands/library/check.ts');
  const { coreOf } = await import('../../../checker/systems/service/core-of.ts');
  const { Entry, raft } = await import('../../../models/raft.ts');
  const { raftSpec } = await import('../../../specs/raft.ts');
  coreOf(raft, raftSpec, 'server', { records: [Entry] });
  expect(await check(raftSpec, { scope: 'a server alone' })).toMatchObject({ verdict: 'HOLDS' });
  expect(methods()).toEqual(before);
});

test('records are equal, and have the same hashes, as with the methods of Immutable.js', () => {
  const record = immutable.Record({})();
  const { equals, hashCode } = record;
  speedUpRecords();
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
  speedUpRecords();
  const names = ['a', 'b', 'c', 'constructor', '__proto__', '0'];
  expect(names.map((name) => record.get(name as 'a', 7))).toEqual([1, 2, 7, 7, 7, 7]);
});
