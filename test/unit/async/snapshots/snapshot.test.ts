import { expect, test } from 'vitest';
import '../../../../checker/search/check.ts';
import { ClassTable } from '../../../../checker/async/tasks/values/class-table.ts';
import { formatExactly, formatValue } from '../../../../checker/async/tasks/values/format-value.ts';
import { dataOf, restore, snapshotOf } from '../../../../checker/async/tasks/values/snapshot.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { formatJson } from '../../../../checker/language/values/format.ts';

function copyOf<Value>(value: Value): Value {
  const classes = new ClassTable();
  return restore(snapshotOf(value, 'value', classes), classes) as Value;
}

const keyOf = (value: unknown) => canonicalKey(snapshotOf(value, 'value', new ClassTable()));

class Counts extends Map<string, number> {
  limit = 3;
}

class Money {
  cents = 5n;
}

/** Like decimal.js, it stores its constructor in each instance. */
function Decimal(this: object) {
  Object.assign(this, { constructor: Decimal, digits: [1, 10] });
}
Decimal.prototype = { isDecimal: true };

test.each<[string, unknown]>([
  ['special numbers', [Number.NaN, -0, Infinity, 1n, undefined, null]],
  ['negative zero', -0],
  ['a sparse array with a field', Object.assign(new Array(2), { total: 7 })],
  ['reserved keys', JSON.parse('{"~": 1, "#id": 2, "hashCode": 3, "__proto__": 4}')],
  ['a symbol key', { [Symbol('kind')]: 1, [Symbol.for('kind')]: 2 }],
  ['an object without a prototype', Object.assign(Object.create(null), { a: 1 })],
  ['an instance', new Money()],
  ['an instance that stores its constructor', Reflect.construct(Decimal, [])],
  ['a subclass of Map', new Counts([['a', 1]])],
  ['a Set of equal objects', new Set([{ a: 1 }, { a: 1 }])],
  ['a Map with Dates as keys', new Map([[new Date(0), 1]])],
  ['an invalid Date', new Date(Number.NaN)],
  ['bytes', [Buffer.from('tea'), new Int16Array([-1]), new Uint8Array([1]).buffer]],
  ['a long Buffer', Buffer.alloc(40_000, 1)],
  ['other built-in objects', [/a/gi, new URL('https://example.com/a?b')]],
  ['an error with objects', Object.assign(new TypeError('a', { cause: [1] }), { meta: { a: 1 } })],
])('a snapshot keeps %s', (_, value) => {
  expect(copyOf(value)).toStrictEqual(value);
});

test('a snapshot keeps what errors hide from enumeration', () => {
  const { errors } = copyOf(new AggregateError([new RangeError('a')], 'all'));
  expect(errors).toStrictEqual([new RangeError('a')]);
  const { name, message, code } = copyOf(new DOMException('slow', 'TimeoutError'));
  expect([name, message, code]).toEqual(['TimeoutError', 'slow', 23]);
});

test('a snapshot keeps shared references, cycles, key order and frozen objects', () => {
  const children: { parent: unknown }[] = [];
  const parent = { z: Object.freeze([1]), children, index: new Set([children]) };
  children.push({ parent });
  const copy = copyOf(parent);
  expect(Object.keys(copy)).toEqual(['z', 'children', 'index']);
  expect(copy.children[0]?.parent).toBe(copy);
  expect(copy.index.has(copy.children)).toBe(true);
  expect(Object.isFrozen(copy.z)).toBe(true);
});

test('values that code can tell apart have different snapshots', () => {
  const row = {};
  const long = 'x'.repeat(70_000);
  const values = [{ a: 1, b: 1 }, { b: 1, a: 1 }, [row, row], [{}, {}], `${long}a`, `${long}b`];
  expect(new Set(values.map(keyOf)).size).toBe(values.length);
  expect(keyOf([{}, {}])).toBe(keyOf([{}, {}]));
});

class Secret {
  #pin = 1;
  reveal() {
    return this.#pin;
  }
}

const hidden = new WeakMap<object, number>();

/** What a compiler makes of a private field for an older target. */
class Compiled {
  constructor() {
    hidden.set(this, 1);
  }
  get pin() {
    return hidden.get(this);
  }
}

test.each<[unknown, string]>([
  [new Secret(), 'is an instance of Secret, whose private field #pin cannot be copied'],
  [new Compiled(), 'is an instance of Compiled, whose property pin is lost in a copy'],
  [Promise.resolve(), 'is an instance of Promise, whose internal state cannot be copied'],
  [new WeakMap(), 'is an instance of WeakMap, whose internal state cannot be copied'],
  [() => {}, 'is a function, which cannot be copied'],
])('a part that does not survive is rejected with its path: %#', (part, reason) => {
  expect(() => copyOf({ rows: [new Map([['a', part]])] })).toThrow(
    `value.rows[0].get('a') ${reason}.`,
  );
});

test('properties see the primitives of a Response, equal members of a Set, and a parent in a cycle', () => {
  expect(dataOf(new Response('', { status: 409 }), 'result')).toMatchObject({ status: 409 });
  expect(dataOf(new Set([{ a: 1 }, { a: 1 }]), 'result')).toHaveProperty('size', 2);
  const parent = { id: 7, child: {} };
  parent.child = { parent };
  expect(dataOf(parent, 'result')).toEqual({ id: 7, child: { parent: { id: 7 } } });
});

test('long values are abbreviated, but can still be compared', () => {
  const [one, other] = ['a', 'b'].map((end) => 'x'.repeat(5000) + end);
  expect(formatValue(one)).toBe(`'${'x'.repeat(198)}…`);
  expect(formatExactly(one)).not.toBe(formatExactly(other));
  expect(formatJson(one ?? '')).toBe(`${'x'.repeat(60)}… (5001 characters)`);
  expect(canonicalKey(snapshotOf(Buffer.alloc(1e6), 'value')).length).toBeLessThan(1000);
});
