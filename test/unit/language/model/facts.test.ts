import { List, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  invariant,
  onePer,
  type ProcessId,
  remember,
  rising,
  spec,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const { role, protocol, step } = vocabulary<{ readonly kind: 'never' }, 'node'>();
const Term = rising('term');
const Led = Record({ by: Term.none });

const nodes = protocol({
  name: 'nodes',
  roles: () => ({
    node: {
      count: 2,
      role: role<boolean>({
        initial: () => false,
        actions: { lead: (leads) => !leads && step(true) },
      }),
    },
  }),
});

/** Facts that a leader may establish, different for each node. */
const FACTS: { readonly [what: string]: (one: ProcessId, isFirst: boolean) => unknown } = {
  'a plain object': (by) => ({ by }),
  'a value': (by) => value({ by }),
  'a record': (_, isFirst) => Led({ by: isFirst ? Term.first : Term.none }),
  'a process': (by) => by,
  'a rising number': (_, isFirst) => (isFirst ? Term.first : Term.none),
  'a number': (_, isFirst) => (isFirst ? 0 : 1),
  'a text': (by) => `leader ${by}`,
  'a list of them': (by) => List([by]),
  'an array of plain objects': (by) => [{ by }],
};

test.each(Object.keys(FACTS))('a fact is remembered that is %s', async (what) => {
  const leaders = remember(nodes, {
    facts: { led: Set<unknown>() },
    by: { node: (_, __, self) => ({ led: FACTS[what]?.(self, String(self) === 'node-1') }) },
  });
  const once = spec(leaders, {
    about: 'two may lead',
    properties: [invariant('one leads', (_, { history }) => history.led.size < 2)],
  });
  for (const engine of ['fast', 'reference'] as const) {
    const { properties } = await checkConfiguration(configure(once), searching('bfs', { engine }));
    expect(properties[0]?.path?.steps).toHaveLength(2);
  }
});

test.each([
  [
    'a role',
    { node: () => ({ led: 1 }), nod: () => ({ led: 1 }) },
    'the history names role nod, which does not exist. The roles are: node',
  ],
  [
    'a kind of facts',
    { node: () => ({ led: 1, lead: 1 }) },
    'There is no fact kind named "lead". Did you mean led?',
  ],
])('%s that does not exist is rejected', async (_, by, message) => {
  const leaders = remember(nodes, { facts: { led: Set<unknown>() }, by });
  const misspelt = spec(leaders, { about: 'misspelt', properties: [] });
  await expect(async () =>
    checkConfiguration(configure(misspelt), searching('bfs')),
  ).rejects.toThrow(message);
});

test('`onePer` prints the two facts, or a custom explanation', () => {
  const facts = [
    { term: 1, leader: 'a' },
    { term: 1, leader: 'b' },
  ];
  expect(onePer(facts, ({ term }) => term)).toMatchObject({
    reason: '{term 1, leader a} and {term 1, leader b} have the same key',
  });
  expect(
    onePer(
      facts,
      ({ term }) => term,
      (one, other) => `${one.leader} and ${other.leader} lead`,
    ),
  ).toMatchObject({ reason: 'a and b lead' });
});

test('`onePer` compares keys by value', async () => {
  const leaders = remember(nodes, {
    facts: { led: Set<{ by: ProcessId; term: number; index: number }>() },
    by: { node: (_, __, by) => ({ led: { by, term: 1, index: 2 } }) },
  });
  const once = spec(leaders, {
    about: 'two lead in one term, at one index',
    properties: [
      invariant('a text', (_, { history }) =>
        onePer(history.led, ({ term, index }) => `${term} ${index}`),
      ),
      invariant('an array', (_, { history }) =>
        onePer(history.led, ({ term, index }) => [term, index]),
      ),
      invariant('an object', (_, { history }) =>
        onePer(history.led, ({ term, index }) => ({ term, index })),
      ),
      invariant('of each node', (_, { history }) =>
        onePer(history.led, ({ by, term }) => [by, term]),
      ),
    ],
  });
  const { properties } = await checkConfiguration(
    configure(once),
    searching('bfs', { keepGoing: true }),
  );
  expect(properties.map(({ status }) => status)).toEqual([
    ...['violated', 'violated', 'violated', 'holds'],
  ]);
});
