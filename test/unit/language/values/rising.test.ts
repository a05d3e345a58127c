import { is, Map, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import { rising } from '../../../../checker/index.ts';
import { CloneCache } from '../../../../checker/language/purity/clones.ts';
import { canonicalJson } from '../../../../checker/language/values/canonical.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { toStateValue } from '../../../../checker/language/values/state-value.ts';
import { Interner } from '../../../../checker/search/fast-engine/memo/interner.ts';

const Term = rising('term');
const { first, none } = Term;
const second = first.next;

describe('a rising number', () => {
  test('is always the same object', () => {
    expect(first.next).toBe(second);
    expect(rising('term').at(1)).toBe(second);
    expect(rising('ballot', { from: 1 }).first).not.toBe(first);
  });

  test('is the same object also beyond the permanently interned numbers', () => {
    const late = Term.at(2_000_000);
    expect(Term.at(1_999_999).next).toBe(late);
    expect([late > second, late < late.next]).toEqual([true, true]);
  });

  test('is ordered', () => {
    expect([first < second, second < first, second >= first, first <= first.next]).toEqual([
      true,
      false,
      true,
      true,
    ]);
    expect([Term.max(first, second), Term.max(second, first)]).toEqual([second, second]);
  });

  test('is greater than none, which has no next one', () => {
    expect([none < first, none > first, none === first]).toEqual([true, false, false]);
    expect(() => none.next).toThrowErrorMatchingInlineSnapshot(
      `[TypeError: term none has no next value; start from the first term]`,
    );
  });

  test('has no sum', () => {
    // @ts-expect-error nor do types allow it
    expect(() => first + 1).toThrowErrorMatchingInlineSnapshot(
      `[TypeError: term 0 was used in an addition or compared with ==; a rising number supports only <, ===, next and plus(n)]`,
    );
    // @ts-expect-error nor a difference, as far as types can tell
    expect(second - first).toBe(1);
    // @ts-expect-error nor are numbers of different families compared
    expect(second >= rising('ballot', { from: 1 }).first).toBe(true);
    // @ts-expect-error nor plain ones
    expect(second > 0).toBe(true);
  });

  test('is written as a plain number, and is none in keys', () => {
    expect(`${second} ${none} ${rising('ballot', { from: 1 }).none}`).toBe('1 none 0');
    expect(canonicalJson(Map([[second, [first, none]]]))).toEqual({
      '#map': [[1, { '#array': [0, null] }]],
    });
    const keys = [0, first, none, rising('ballot', { from: 1 }).first, [first], [0]].map(
      canonicalKey,
    );
    expect(Set(keys).size).toBe(6);
    expect(() => rising('ballot')).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: the rising numbers ballot are declared to start at both 0 and 1; choose one start, or rename one family]`,
    );
    // `exactJson` gives the same result as the composed key.
    expect(canonicalKey([first, -0])).not.toBe(canonicalKey([0, -0]));
  });

  test('can be in collections, and is its own copy', () => {
    expect(is(Map([[second, first]]), Map([[first.next, Term.at(0)]]))).toBe(true);
    expect(is(Set([first]), Set([second]))).toBe(false);
    const values = new Interner();
    const id = values.idOf({ term: second });
    expect(values.idOf(toStateValue({ term: Term.at(1) }))).toBe(id);
    expect(values.idOf({ term: 1 })).not.toBe(id);
    expect(new CloneCache().copyOf({ term: second })).toEqual({ term: second });
    expect({ term: second }).not.toEqual({ term: first });
  });
});

test('a rising number can be advanced by a distance', () => {
  expect([second.plus(0), second.plus(3)]).toEqual([second, second.next.next.next]);
  expect(() => none.plus(2)).toThrow('none has no next value');
});

test.each([-1, 0.5, Number.NaN])('a rising number cannot be advanced by %s', (distance) => {
  expect(() => second.plus(distance)).toThrow(
    `term 1: plus(${distance}) is invalid; the distance must be a non-negative integer`,
  );
});
