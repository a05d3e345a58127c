import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { displayStepsOf } from '../../../checker/search/trace/display-steps.ts';
import { describeReads } from '../../../checker/search/trace/shared-reads.ts';
import { findTrace } from './search.ts';

const initial = {
  at: 0,
  seen: '',
  constant: 7,
  store: Map<string, number>({ x: 0, y: 0 }),
  record: { epoch: 0, start: 0 },
  list: List([0, 0]),
  flags: [false, false],
  members: Set<number>(),
};
type State = typeof initial;

/** The reads of a step, after which another changes every part of the state but `constant`. */
function readsOf(read: (state: State) => unknown): readonly string[] {
  const model = system({
    name: 'reads',
    define: () =>
      behaviour<State>(initial, {
        read: (state) => state.at === 0 && { ...state, at: 1, seen: `${read(state)}` },
        write: ({ at }) =>
          at === 1 && {
            at: 2,
            store: Map<string, number>({ x: 1, y: 1, z: 1 }),
            record: { epoch: 1, start: 1 },
            list: List([1, 1]),
            flags: [true, true],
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
  ['a set', ({ members }) => members.has(1), ['members is {}']],
])('a step reads %s', (_, read, expected) => {
  expect(readsOf(read)).toEqual(expected);
});
