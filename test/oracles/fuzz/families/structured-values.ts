// State machines whose collections hold objects, Records and other collections. Their generators are shared with the engine's own tests.
import fc from 'fast-check';
import type { Spec } from '../../../../checker/index.ts';
import { memberSpecOf, memberTables } from '../../reference/equal-members.ts';
import {
  collectionSpecOf,
  collectionTables,
  symmetricCollectionSpecOf,
  symmetricCollectionTables,
} from '../../reference/random-collections.ts';
import type { RandomSource } from '../random-source.ts';

const SPECS: readonly fc.Arbitrary<Spec>[] = [
  memberTables.map(memberSpecOf),
  collectionTables.map((table) => collectionSpecOf(table)),
  symmetricCollectionTables.map(symmetricCollectionSpecOf),
];

export const structuredValues = ({ below, pick }: RandomSource): Spec =>
  fc.sample(pick(...SPECS), { numRuns: 1, seed: below(2 ** 31) })[0]!;
