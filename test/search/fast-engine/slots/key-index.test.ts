import fc from 'fast-check';
import { is, List, Record } from 'immutable';
import { expect, test } from 'vitest';
import { ProcessId } from '../../../../checker/language/values/process-id.ts';
import { value } from '../../../../checker/language/values/value.ts';
import { KeyIndex } from '../../../../checker/search/fast-engine/slots/key-index.ts';

const Ordinary = Record<{ a: unknown }>({ a: undefined });
const leaves = fc.constantFrom<unknown>(
  0,
  -0,
  '0',
  NaN,
  null,
  undefined,
  ...ProcessId.forRole('p', 2),
);

const around = (parts: fc.Arbitrary<unknown>): fc.Arbitrary<unknown> =>
  fc.oneof(
    { weight: 6, arbitrary: leaves },
    { weight: 6, arbitrary: parts.map((a) => value({ a })) },
    { weight: 2, arbitrary: parts.map((b) => value({ b })) },
    { weight: 4, arbitrary: fc.tuple(parts, parts).map(([a, b]) => value({ a, b })) },
    parts.map((a) => Ordinary({ a })),
    parts.map((a) => List([a])),
  );

test('finds exactly the keys that are equal for Immutable.js', () => {
  fc.assert(
    fc.property(fc.array(around(around(leaves)), { minLength: 20 }), (keys) => {
      const index = new KeyIndex();
      const added: unknown[] = [];
      for (const key of keys) {
        const expected = added.findIndex((other) => is(key, other));
        expect(index.get(key)).toBe(expected);
        if (expected < 0) index.set(key, added.push(key) - 1);
      }
    }),
  );
});
