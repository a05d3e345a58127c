import { expect, test } from 'vitest';
import type { SpecResults } from '../../checker/output/report/spec-results.ts';
import { type SavedScope, scopesToSearch } from './catalogues.ts';

const small = { name: 'small', parameters: { nodes: 2 }, states: 10, transitions: 20, depth: 3 };
const large = { name: 'large', parameters: { nodes: 3 }, states: 90, transitions: 400, depth: 6 };

const copy = (scopes: readonly SavedScope[], digests = ['a'], spec = 'lock'): SpecResults => ({
  spec,
  about: '',
  picture: null,
  scopes,
  properties: digests.map((digest) => ({
    name: digest,
    kind: 'invariant',
    status: 'holds',
    digest,
  })),
  variants: [],
});

const searched = (later: SpecResults) =>
  scopesToSearch(copy([large, small]), [later]).map(({ name }) => name);

test.each([
  ['is equal', copy([small, large])],
  ['has renamed the scope', copy([{ ...large, name: 'three nodes' }])],
  ['has a further property', copy([large], ['b', 'a'])],
])('an old spec searches only its smallest scope if a later copy %s', (_, later) => {
  expect(searched(later)).toEqual(['small']);
});

test.each([
  ['is of another spec', copy([large], ['a'], 'lease')],
  ['has other settings', copy([{ ...large, parameters: { nodes: 4 } }])],
  ['has another network', { ...copy([large]), network: { capacity: 1 } }],
  ['has other counts', copy([{ ...large, transitions: 401 }])],
  ['has changed a property', copy([large], ['b'])],
  ['has changed a property in that scope', copy([{ ...large, properties: { a: 'b' } }])],
])('an old spec searches a larger scope too if the later copy %s', (_, later) => {
  expect(searched(later)).toEqual(['large', 'small']);
});
