import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import { canonicalJson } from '../../../../checker/language/values/canonical.ts';
import { statePartsOf } from '../../../../checker/search/engine/state-parts.ts';

const stateWith = (round: number) => ({
  'client-1': { round, answers: canonicalJson(Set([1, round])) },
  'client-2': { '#down': { round: 0, answers: canonicalJson(Set()) } },
  log: canonicalJson(List([{ term: round }])),
  votes: canonicalJson(Map([['a', round]])),
  network: Array.from({ length: round }, () => ({ from: 'a', to: 'b', message: { kind: 'm' } })),
});

test('the parts of states: one for all processes of a role, and one for the members of a collection', () => {
  expect(statePartsOf([1, 1, 2, 5].map(stateWith), true)).toMatchObject([
    { name: 'client.round', values: 4, most: [1, 5], rises: 2 },
    { name: 'client.answers', values: 4, most: [1, 2], rises: 1 },
    { name: 'client.answers[]', values: 3, most: [1, 5] },
    { name: 'log', values: 3, most: [1, 1] },
    { name: 'log[].term', values: 3, most: [1, 5] },
    { name: 'votes', values: 3, most: [1, 1] },
    { name: 'votes[]', values: 3, most: [1, 5] },
    { name: 'network', values: 3, most: [1, 5] },
    { name: 'copies of one message in flight', values: 3, most: [1, 5] },
    { name: 'm messages in flight', values: 3, most: [1, 5] },
    { name: 'any message.kind', values: 1 },
  ]);
});

test('for the JSON report, a part has an accessor, and a growing one its lowest sizes', () => {
  const states = [0, 1, 2, 3, 5].map((round) => ({
    round,
    name: 'a',
    array: canonicalJson(Array(round).fill('x')),
    list: canonicalJson(List(['x'])),
  }));
  const parts = statePartsOf(states).filter(({ name }) => !name.endsWith('[]'));
  expect(parts.map(({ name, accessor, lowest }) => [name, accessor, lowest])).toEqual([
    ['round', '', [1, 2, 3, 5]],
    ['name', undefined, undefined],
    ['array', '.length', [1, 2, 3, 5]],
    ['list', '.size', undefined],
  ]);
});
