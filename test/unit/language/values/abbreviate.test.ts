import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import { formatAbbreviated } from '../../../../checker/language/values/abbreviate.ts';
import { canonicalJson } from '../../../../checker/language/values/canonical.ts';

const entry = (index: number) => ({ term: 1, command: `set ${index}` });
const ten = Array.from({ length: 10 }, (_, index) => entry(index));

test.each([
  [
    'a short value',
    { log: List([entry(1)]), commit: 0 },
    '{log [{term 1, command "set 1"}], commit 0}',
  ],
  ['a list', List(ten), '[10 entries, the last {term 1, command "set 9"}]'],
  ['a set', Set(Array.from({ length: 30 }, (_, index) => index)), '{30 members, such as 9}'],
  [
    'a map',
    Map(Array.from({ length: 30 }, (_, index) => [`k${index}`, index])),
    '{30 entries, such as k9: 9}',
  ],
  [
    'a record with long fields',
    { term: 3, log: List(ten), voted: 'server-1' },
    '{term 3, log [10 entries, the last {term 1, command "set 9"}], voted server-1}',
  ],
  ['a text', 'x'.repeat(100), `${'x'.repeat(59)}…`],
  ['a list with one long text', List(['x'.repeat(100)]), `[${'x'.repeat(37)}…]`],
])('%s', (_, value, text) => {
  expect(formatAbbreviated(canonicalJson(value), 60)).toBe(text);
});

test('a character of two code units is not cut in half', () => {
  expect(formatAbbreviated('😀'.repeat(60), 60)).toBe(`"${'😀'.repeat(29)}…`);
});
