import fc from 'fast-check';
import { List, OrderedSet, Set } from 'immutable';
import { expect, test } from 'vitest';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { value } from '../../../../checker/language/values/value.ts';
import { Interner } from '../../../../checker/search/fast-engine/memo/interner.ts';

/** Few different members, so that many sets are equal or differ by one. */
const member = fc.oneof(
  fc.constantFrom(0, -0, 1, '1', null, undefined, Number.NaN),
  fc.constantFrom(1, 2).map((term) => value({ term })),
  fc.array(fc.nat(2), { maxLength: 2 }).map((all) => Set(all)),
);
const collection = fc
  .tuple(fc.constantFrom(Set, OrderedSet, List), fc.array(member, { maxLength: 4 }))
  .map(([of, members]) => of<unknown>(members));

test('two collections have one id exactly if they have one canonical key', () => {
  fc.assert(
    fc.property(fc.array(collection, { minLength: 10, maxLength: 40 }), (all) => {
      const interner = new Interner();
      const ids = all.map((one) => interner.idOf(one));
      for (const [at, one] of all.entries())
        for (const [other, id] of ids.entries())
          expect(id === ids[at]).toBe(canonicalKey(one) === canonicalKey(all[other]));
    }),
  );
});
