import fc from 'fast-check';
import { List, Map, OrderedMap, OrderedSet, Record, Set } from 'immutable';
import { ProcessId } from '../../../checker/language/values/process-id.ts';

export const ids = ProcessId.forRole('server', 3);

/** Few values, so that two random ones are often equal. Without -0, which states replace by 0. */
const ATOMS: readonly unknown[] = [
  ...[0, 1, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY],
  ...[0n, 1n, true, false, null, undefined],
  ...['', '0', '1', '1n', 'NaN', 'null', 'true', 'undefined', '[]', '{}', '"', '\\', ',', ' '],
  ...['#', '#id', '#map', '#set', '#number', '#undefined', 'server-1', '\u2028', '\ud800'],
];

export const Pair = Record<{ left: unknown; right: unknown }>(
  { left: null, right: undefined },
  'Pair',
);

/** Random values of Immutable.js. */
export const collections = fc.letrec<{ value: unknown }>((tie) => {
  const items = fc.array(tie('value'), { maxLength: 3 });
  const entries = fc.array(fc.tuple(tie('value'), tie('value')), { maxLength: 3 });
  return {
    value: fc.oneof(
      { maxDepth: 3, withCrossShrink: true },
      fc.constantFrom(...ATOMS, ...ids),
      items.map((all) => List(all)),
      items.map((all) => Set(all)),
      items.map((all) => OrderedSet(all)),
      entries.map((all) => Map(all)),
      entries.map((all) => OrderedMap(all)),
      fc.record({ left: tie('value'), right: tie('value') }).map((fields) => Pair(fields)),
    ),
  };
}).value;

/** Random plain data. */
export const plain = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3, withCrossShrink: true },
    fc.constantFrom(...ATOMS, ids[0]),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('a', 'b', 'a#', '0', '', 'constructor'), tie('value'), {
      maxKeys: 3,
      noNullPrototype: true,
    }),
  ),
})).value;
