import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  spec,
  system,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { displayStepsOf } from '../../../../checker/output/display/display-steps.ts';
import { describeReads } from '../../../../checker/output/display/shared-reads.ts';
import { findTrace } from '../../search/trace/search.ts';

const initial = {
  at: 0,
  seen: '',
  constant: 7,
  store: Map<string, number>({ x: 0, y: 0 }),
  record: { epoch: 0, start: 0 },
  list: List([0, 0]),
  flags: [false, false],
  rows: [{ count: 0 }, { count: 0 }],
  draft: { count: 1 },
  drafts: Map<string, { count: number }>(),
  members: Set<number>(),
};
type State = typeof initial;

/** The reads of a step, after which another changes every part of the state but `constant`. */
function readsOf(change: (state: State) => Partial<State>): readonly string[] {
  const model = system({
    name: 'reads',
    define: () =>
      behaviour<State>(initial, {
        read: (state) => state.at === 0 && { ...state, at: 1, ...change(state) },
        write: ({ at }) =>
          at === 1 && {
            at: 2,
            store: Map<string, number>({ x: 1, y: 1, z: 1 }),
            record: { epoch: 1, start: 1 },
            list: List([1, 1]),
            flags: [true, true],
            rows: [{ count: 2 }, { count: 2 }],
            draft: { count: 2 },
            members: Set([1]),
          },
      }),
  });
  const subject = spec(model, {
    about: 'reads',
    properties: [invariant('early', ({ at }) => at < 2)],
  });
  return describeReads(displayStepsOf(findTrace(configure(subject), 'early'))[0]!.sharedReads);
}

test.each<[string, (state: State) => unknown, string[]]>([
  ['nothing, although it spreads the state', () => 0, []],
  ['a field that nobody changes', ({ constant }) => constant, []],
  ['an entry of a map', ({ store }) => store.get('x'), ['store[x] is 0']],
  ['an absent entry', ({ store }) => store.has('z'), ['store[z] is absent']],
  ['a whole map', ({ store }) => store.get('x', 0) + store.size, ['store is {x: 0, y: 0}']],
  ['a field of a record', ({ record }) => record.epoch, ['record.epoch is 0']],
  [
    'all fields of a record',
    ({ record }) => Object.values(record),
    ['record is {epoch 0, start 0}'],
  ],
  ['an entry of a list', ({ list }) => list.get(1), ['list[1] is 0']],
  ['the end of a list', ({ list }) => list.get(-1), ['list is [0, 0]']],
  ['an entry of an array', ({ flags }) => flags[1], ['flags[1] is false']],
  ['a member of a set', ({ members }) => members.has(1), ['members[1] is absent']],
])('a step reads %s', (_, read, expected) => {
  expect(readsOf((state) => ({ seen: `${read(state)}` }))).toEqual(expected);
});

test.each<[string, (state: State) => Partial<State>, string[]]>([
  ['no value that with() keeps', ({ flags }) => ({ flags: flags.with(0, true) }), []],
  ['no object that with() keeps', ({ rows }) => ({ rows: rows.with(0, { count: 1 }) }), []],
  [
    'no object that map() keeps',
    ({ rows }) => ({ rows: rows.map((row, index) => (index === 0 ? { count: 1 } : row)) }),
    [],
  ],
  ['no object that a spread keeps', ({ rows }) => ({ rows: [...rows, { count: 1 }] }), []],
  [
    'the object that it gives to with()',
    ({ rows, draft }) => ({ rows: rows.with(0, draft) }),
    ['draft is {count 1}'],
  ],
  [
    'the objects that it moves',
    ({ rows }) => ({ rows: [{ count: 1 }, ...rows] }),
    ['rows[1] is {count 0}'],
  ],
  [
    'an object that it inspects and keeps',
    ({ rows }) => ({ rows: rows.map((row, index) => (row.count === index ? { count: 1 } : row)) }),
    ['rows[1] is {count 0}'],
  ],
  [
    'what it takes from the result of with()',
    ({ flags }) => {
      const next = flags.with(0, true);
      return { flags: next, seen: `${next.every(Boolean)}` };
    },
    ['flags[1] is false'],
  ],
])('a step that changes an array reads %s', (_, change, expected) => {
  expect(readsOf(change)).toEqual(expected);
});

test.each<[string, (state: State) => Partial<State>, string[]]>([
  ['no entry that set() keeps', ({ store }) => ({ store: store.set('x', 5).delete('y') }), []],
  [
    'an entry of the result of set()',
    ({ store }) => ({ seen: `${store.set('x', 5).get('y')}` }),
    ['store[y] is 0'],
  ],
  [
    'the rest of a map after delete()',
    ({ store }) => ({ seen: `${store.delete('x').includes(1)}` }),
    ['store is {x: 0, y: 0}'],
  ],
  [
    'a member of the result of add()',
    ({ members }) => ({ seen: `${members.add(2).has(1)}` }),
    ['members[1] is absent'],
  ],
  [
    'a whole list whose items delete() shifts',
    ({ list }) => ({ seen: `${list.delete(0).get(0)}` }),
    ['list is [0, 0]'],
  ],
  [
    'the object that it gives to set()',
    ({ drafts, draft }) => ({ drafts: drafts.set('x', draft) }),
    ['draft is {count 1}'],
  ],
  [
    'the object that it returns to update()',
    ({ drafts, draft }) => ({ drafts: drafts.update('y', () => draft) }),
    ['draft is {count 1}'],
  ],
])('a step that changes a collection reads %s', (_, change, expected) => {
  expect(readsOf(change)).toEqual(expected);
});

test('a write skew shows its stale read, although the check reads the result of set()', () => {
  const doctors = processes('doctor', 2);
  const start = { onCall: Map(doctors.map((one) => [one, true])), mayLeave: Set<ProcessId>() };
  const define = () =>
    behaviour(start, {
      check: forEach(
        doctors,
        ({ onCall, mayLeave }, self) =>
          onCall.set(self, false).includes(true) && { mayLeave: mayLeave.add(self) },
      ),
      leave: forEach(
        doctors,
        ({ onCall, mayLeave }, self) => mayLeave.has(self) && { onCall: onCall.set(self, false) },
      ),
    });
  const onCall = spec(system({ name: 'on-call', define }), {
    about: 'one of two doctors must stay on call',
    properties: [invariant('covered', ({ onCall }) => onCall.includes(true))],
  });
  const steps = displayStepsOf(findTrace(configure(onCall), 'covered'));
  expect(describeReads(steps[1]!.sharedReads)).toEqual([
    'onCall is {doctor-1: true, doctor-2: true} (stale after step 3)',
  ]);
});

const owners: Readonly<Record<string, string>> = { bob: 'b' };
const before = {
  owners,
  rows: Map<string, { credit: number; name: string }>({
    a: { credit: 1, name: 'x' },
    b: { credit: 1, name: 'x' },
  }),
  plain: { a: { credit: 1, name: 'x' } },
  served: Set([1]),
  list: List([1, 2]),
  items: [{ count: 1 }, { count: 2 }],
  same: 1,
};
const after: typeof before = {
  owners: { ada: 'a', bob: 'a' },
  rows: before.rows.set('a', { credit: 0, name: 'x' }),
  plain: { a: { credit: 0, name: 'x' } },
  served: Set([1, 2]),
  list: List([1, 3]),
  items: [{ count: 1 }, { count: 3 }],
  same: 1,
};

const READS: readonly ((state: typeof before) => unknown)[] = [
  ({ rows }) => rows.getIn(['a', 'credit']),
  ({ rows }) => rows.getIn(['a', 'name']),
  ({ rows }) => rows.getIn(['b', 'credit']),
  ({ rows }) => rows.get('a')?.credit,
  ({ rows }) => rows.get('a')?.name,
  ({ rows }) => rows.get('a')?.name === 'x' && rows.get('a'),
  ({ rows }) => rows.has('a'),
  ({ rows }) => rows.hasIn(['a', 'credit']),
  ({ rows }) => rows.size,
  ({ rows }) => rows.isEmpty(),
  ({ rows }) => rows.every(({ credit }) => credit > 0),
  ({ rows }) => rows,
  ({ rows }) => rows.delete('b').getIn(['a', 'credit']),
  ({ rows }) => rows.delete('a').getIn(['b', 'credit']),
  ({ rows }) => rows.delete('b'),
  ({ rows }) => rows.setIn(['a', 'credit'], 5).get('a')?.credit,
  ({ served }) => served.add(2).size,
  ({ served }) => served.add(3).size,
  ({ list }) => list.set(0, 0).includes(2),
  ({ plain }) => plain.a.credit,
  ({ plain }) => plain.a.name,
  ({ plain }) => ({ ...plain.a }),
  ({ served }) => served.has(1),
  ({ served }) => served.includes(2),
  ({ served }) => served.contains(3),
  ({ served }) => served.size,
  ({ list }) => list.includes(1),
  ({ list }) => list.includes(2),
  ({ list }) => list.first(),
  ({ list }) => list.get(-1),
  ({ items }) => items.with(0, { count: 0 }),
  ({ items }) => items.with(1, { count: 0 }),
  ({ items }) => items.map((item) => item),
  ({ same }) => same,
  ({ owners }) => owners['ada'] === undefined,
  ({ owners }) => owners['eve'] === undefined,
  ({ owners }) => 'ada' in owners,
  ({ owners }) => 'bob' in owners,
  ({ owners }) => Object.hasOwn(owners, 'ada'),
  ({ owners }) => Object.hasOwn(owners, 'bob'),
];

test.each(READS.map((read) => [String(read), read] as const))(
  '%s is stale only if its result changes',
  (_, read) => {
    const [reader, writer] = [processes('reader', 1), processes('writer', 1)];
    const define = () =>
      behaviour<typeof before & { at: number; seen: unknown }>(
        { ...before, at: 0, seen: null },
        {
          read: forEach(reader, (state) => state.at === 0 && { at: 1, seen: read(state) }),
          write: forEach(writer, ({ at }) => at === 1 && { ...after, at: 2 }),
          use: forEach(reader, ({ at }) => at === 2 && { at: 3 }),
        },
      );
    const race = spec(system({ name: 'race', define }), {
      about: 'a race',
      properties: [invariant('unused', ({ at }) => at < 3)],
    });
    const [first] = displayStepsOf(findTrace(configure(race), 'unused'));
    expect(describeReads(first!.sharedReads).join().includes('(stale after step 2)')).toBe(
      JSON.stringify(read(before)) !== JSON.stringify(read(after)),
    );
  },
);

test.each([
  ['no step', ['phase is preparing (stale after step 3)', 'record is false (stale after step 3)']],
  ['decide', ['phase is preparing', 'record is false']],
  ['readRecord', ['phase is preparing', 'record is false']],
])('if %s lacks an actor, the reads are %j', (anonymous, expected) => {
  const start = { at: 0, phase: 'preparing', record: false };
  const action = (
    name: string,
    role: string,
    act: (state: typeof start) => Partial<typeof start> | false,
  ) => ({ [name]: name === anonymous ? act : forEach(processes(role, 1), act) });
  const define = () =>
    behaviour(start, {
      ...action(
        'prepare',
        'worker',
        ({ at, phase }) => at === 0 && phase === 'preparing' && { at: 1 },
      ),
      ...action('readRecord', 'recovery', ({ at, record }) => at === 1 && !record && { at: 2 }),
      ...action(
        'decide',
        'leader',
        ({ at }) => at === 2 && { at: 3, phase: 'committing', record: true },
      ),
      ...action('commit', 'worker', ({ at }) => at === 3 && { at: 4 }),
      ...action('rollBack', 'recovery', ({ at }) => at === 4 && { at: 5 }),
    });
  const recovery = spec(system({ name: 'recovery', define }), {
    about: 'recovery acts on an old read of the commit record',
    properties: [invariant('atomic', ({ at }) => at < 5)],
  });
  const steps = displayStepsOf(findTrace(configure(recovery), 'atomic'));
  expect(steps.flatMap(({ sharedReads }) => describeReads(sharedReads))).toEqual(expected);
});
