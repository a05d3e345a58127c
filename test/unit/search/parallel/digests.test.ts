import fc from 'fast-check';
import { List, Map, OrderedSet, Set } from 'immutable';
import { expect, test } from 'vitest';
import { value } from '../../../../checker/index.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { Structures } from '../../../../checker/search/fast-engine/memo/structures.ts';
import { Digests } from '../../../../checker/search/parallel/hashes/digests.ts';

const atom = fc.constantFrom(0, 1, '1', '', 'abcde', 'ebcda', null, undefined, true);
const few = <Item>(item: fc.Arbitrary<Item>) => fc.array(item, { maxLength: 3 });
const around = (inner: fc.Arbitrary<unknown>): fc.Arbitrary<unknown> =>
  fc.oneof(
    inner,
    few(inner),
    few(inner).map((items) => List(items)),
    few(atom).map((items) => Set(items)),
    few(atom).map((items) => OrderedSet(items)),
    few(fc.tuple(atom, inner)).map((entries) => Map(entries)),
    fc
      .tuple(inner, inner)
      .chain(([a, b]) =>
        fc.constantFrom<unknown>({ a, b }, { b, a }, { a, c: b }, value({ a, b })),
      ),
  );

function hashesOf(values: readonly unknown[]): readonly string[] {
  const structures = new Structures();
  const digests = new Digests(structures);
  return values.map((one) => digests.hashOf([structures.numberOf(one)]).join());
}

test('values have equal hashes exactly if they have equal keys, in whichever order they are met', () => {
  const values = fc.sample(around(around(atom)), { numRuns: 2000 });
  const classes = (keys: readonly string[]) => keys.map((key) => keys.indexOf(key));
  expect(classes(hashesOf(values))).toEqual(classes(values.map(canonicalKey)));
  expect(hashesOf(values.toReversed()).toReversed()).toEqual(hashesOf(values));
});
