import fc from 'fast-check';
import { List, Map, OrderedSet, Record, Set, Stack } from 'immutable';
import { expect, test } from 'vitest';
import { processes } from '../../../../checker/index.ts';
import { canonicalJson, stringifyJson } from '../../../../checker/language/values/canonical.ts';
import { describeChanges } from '../../../../checker/language/values/describe-changes.ts';
import { formatJson } from '../../../../checker/language/values/format.ts';
import { runs } from '../../../support/samples.ts';
import { applyChange, editable, isSame } from './apply-changes.ts';
import { families } from './value-families.ts';

const [one, two, three] = processes('server', 3);

const changes = (before: unknown, after: unknown): string =>
  describeChanges(canonicalJson(before), canonicalJson(after)).join('\n');

const Server = Record({ role: 'follower', term: 0, votedFor: null as unknown }, 'Server');

test('names the fields of a record that changed', () => {
  const before = Server();
  expect(changes(before, before.merge({ role: 'candidate', term: 1, votedFor: one }))).toBe(
    'role follower → candidate\nterm 0 → 1\nvotedFor none → server-1',
  );
});

test('lists the items that sets gained and lost', () => {
  expect(changes({ votes: Set([one]) }, { votes: Set([two, three]) })).toBe(
    'votes − {server-1}\nvotes + {server-2, server-3}',
  );
});

test('lists the entries that maps gained, lost and changed', () => {
  const before = { next: Map([[one, 1] as const, [two, 2] as const]) };
  const after = { next: Map([[two, 1] as const, [three, 3] as const]) };
  expect(changes(before, after)).toBe(
    'next − {server-1}\nnext + {server-3: 3}\nnext server-2: 2 → 1',
  );
});

test('writes short lists in full', () => {
  expect(changes({ log: List([1]) }, { log: List([2, 1]) })).toBe('log [1] → [2, 1]');
  expect(changes({ log: List([1]) }, { log: List() })).toBe('log → []');
});

test('gives only the replaced part of long lists', () => {
  const entry = (term: number) => ({ term, text: `entry of term ${term}` });
  const log = List([1, 2, 3].map(entry));
  expect(changes({ log }, { log: log.push(entry(4)) })).toBe(
    'log + {term 4, text "entry of term 4"}',
  );
  expect(changes({ log }, { log: log.shift() })).toBe(
    'log at index 0 loses {term 1, text "entry of term 1"}',
  );
  expect(changes({ log }, { log: log.setIn([1, 'term'], 9) })).toBe('log[1].term 2 → 9');
});

test('finds changes in nested values', () => {
  const before = { peers: Map([[one, { lag: 1, tags: Set(['a']) }]]) };
  const after = { peers: Map([[one, { lag: 2, tags: Set(['a', 'b']) }]]) };
  expect(changes(before, after)).toBe('peers server-1: lag 1 → 2\npeers server-1: tags + {b}');
});

test('a field may appear or disappear', () => {
  expect(changes({ at: 'idle' }, { since: 3 })).toBe('at idle → absent\nsince none → 3');
});

test('null, undefined and a missing field are different', () => {
  expect(changes({ leader: null }, { leader: undefined })).toBe('leader none → undefined');
  expect(changes({ leader: undefined }, {})).toBe('leader − undefined');
});

test('a state without fields is written before and after', () => {
  expect(changes('idle', 'waiting')).toBe('idle → waiting');
  expect(changes(List([1]), Set([1]))).toBe('[1] → {1}');
});

test('equal values do not differ, however they were made', () => {
  expect(changes(Set([one, two]), Set([two, one]))).toBe('');
});

test.each([
  [null, 'none'],
  [undefined, 'undefined'],
  ['two words', '"two words"'],
  ['', '""'],
  [['1', 1, 'true', true, '1.2.3'], '["1", 1, "true", true, 1.2.3]'],
  [12n, '12'],
  [Number.POSITIVE_INFINITY, 'Infinity'],
  [[1, 'a'], '[1, a]'],
  [Stack([1, 2]), '[1, 2]'],
  [OrderedSet(['b', 'a']), '{b, a}'],
  [Map([['k', List([true])]]), '{k: [true]}'],
  [Server(), '{role follower, term 0, votedFor none}'],
] as const)('%s reads %s', (value, text) => {
  expect(formatJson(canonicalJson(value))).toBe(text);
});

test('malformed tags are shown unchanged', () => {
  expect(formatJson({ '#map': 3 })).toBe('{#map 3}');
  expect(formatJson({ '#map': [[1]] })).toBe('{#map [[1]]}');
});

test('a second equal row of a table without a key is a change', () => {
  const row = { id: 7 };
  expect(describeChanges({ '#set': [row] }, { '#set': [row, row] }, 'jobs')).toEqual([
    'jobs + {id 7}',
  ]);
});

const FIVE = [100, 100, 100, 100, 100];

test.each([
  [[1], [1, 1], 'list + [1]'],
  [[{ index: 1 }], [{ index: 2 }, { index: 1 }], 'list [{index 1}] → [{index 2}, {index 1}]'],
  [FIVE, FIVE.with(1, 70).with(3, 120), 'list[1] 100 → 70\nlist[3] 100 → 120'],
  [FIVE, [7, ...FIVE], 'list at index 0 gains [7]'],
  [FIVE, FIVE.slice(0, 3), 'list at index 3 loses [100, 100]'],
  [FIVE, FIVE.toSpliced(1, 2, 7), 'list at index 1 [100, 100] → [7]'],
])('the change from %j to %j reads the same for an array and a List', (before, after, text) => {
  expect(changes({ list: before }, { list: after })).toBe(text);
  expect(changes({ list: List<unknown>(before) }, { list: List<unknown>(after) })).toBe(text);
});

test.each([[Set([1])], [Map({ a: 1 })]])('clearing %s leaves {}', (votes) => {
  expect(changes({ votes }, { votes: votes.clear() })).toBe('votes → {}');
});

const [Pending, Paid] = [Record({ amount: 5 }, 'Pending'), Record({ amount: 5 }, 'Paid')];

test.each([
  [Pending(), Paid({ amount: 6 }), 'x.(class) Pending → Paid\nx.amount 5 → 6'],
  [{ amount: 5 }, Paid(), 'x.(class) none → Paid'],
  [[Pending()], [Paid()], 'x [{(class) Pending, amount 5}] → [{(class) Paid, amount 5}]'],
  [Set([Pending()]), Set([Pending(), Paid({ amount: 6 })]), 'x + {(class) Paid, amount 6}'],
  [[Paid()], [Paid(), Paid()], 'x + {amount 5}'],
  [Set([1]), OrderedSet([1]), 'x Set → OrderedSet'],
  [[1], List([1]), 'x array → List'],
])('a change from %j to %j names the types that it needs', (before, after, text) => {
  expect(changes({ x: before }, { x: after })).toBe(text);
});

test.each([
  [1, 100],
  [2, 40],
  [3, 8],
])('different successors of a value of depth %i never print the same changes', (depth, count) => {
  const property = fc.property(families(depth), ({ value, successors }) => {
    const ambiguous = List([value, ...successors])
      .groupBy((field) => changes({ field: value }, { field }).replaceAll('\n', ', '))
      .map((group) => group.map((one) => stringifyJson(canonicalJson(one))).toSet())
      .filter(({ size }) => size > 1);
    expect(ambiguous.toJS()).toEqual({});
  });
  fc.assert(property, { numRuns: runs(count) });
});

test.each([
  [0, 30],
  [1, 50],
  [2, 25],
  [3, 6],
])('the changes of a value of depth %i turn it into its successor', (depth, count) => {
  const property = fc.property(families(depth, true), ({ value, successors }) => {
    for (const field of successors) {
      const [before, after] = [canonicalJson({ field: value }), canonicalJson({ field })];
      const [edited, lines] = [editable(before), describeChanges(before, after)];
      for (const line of lines) applyChange(edited, line);
      expect(isSame(edited, editable(after)), lines.join('\n')).toBe(true);
    }
  });
  fc.assert(property, { numRuns: runs(count) });
});
