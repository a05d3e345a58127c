import { List, Map } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  everyPair,
  invariant,
  noTwo,
  processes,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const reasonsOf = async (one: Spec) =>
  (await checkConfiguration(configure(one), searching('bfs', { keepGoing: true }))).properties.map(
    ({ reason }) => reason,
  );

test('`noTwo` names the processes of a protocol', async () => {
  const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'client'>();
  const client = role<boolean>({ initial: () => false, actions: { enter: () => step(true) } });
  const clients = protocol({
    name: 'clients',
    roles: () => ({ client: { count: 2, role: client } }),
  });
  const one = spec(clients, {
    about: '',
    properties: [invariant('one is inside', ({ client }) => noTwo(client, (is) => is))],
  });
  expect(await reasonsOf(one)).toEqual(['it is true of client-1 and client-2']);
});

test('`noTwo` reads the Maps, Lists and arrays of a state-machine model', async () => {
  const threads = processes('thread', 3);
  const locks = system({
    name: 'locks',
    define: () =>
      behaviour(
        { at: Map(threads.map((thread) => [thread, 'out'])), list: List([1, 0]), array: [0, 1, 1] },
        {
          enter: ({ at }) => ({
            at: at.map((_, thread) => (thread === threads[0] ? 'out' : 'in')),
          }),
        },
      ),
  });
  const one = spec(locks, {
    about: '',
    properties: [
      invariant('threads', ({ at }) => noTwo(at, (is) => is === 'in')),
      invariant('a list', ({ list }) => noTwo(list, (is) => is === 1)),
      invariant('an array', ({ array }) => noTwo(array, (is, index) => is === 1 && index > 0)),
    ],
  });
  expect(await reasonsOf(one)).toEqual([
    'it is true of thread-2 and thread-3',
    undefined,
    'it is true of 1 and 2',
  ]);
});

test('everyPair pairs each item with all items of an iterator', () => {
  const isLess = (first: number, second: number) => first < second;
  expect(everyPair([1, 2], [3, 4].values(), isLess)).toBe(true);
  expect(everyPair([1, 3], [3, 4].values(), isLess)).not.toBe(true);
});
