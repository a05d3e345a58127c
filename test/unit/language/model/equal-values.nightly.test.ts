import { is, List, Map, Record, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  atMost,
  behaviour,
  eachPair,
  eachStep,
  forEach,
  invariant,
  observe,
  type ProcessId,
  type Spec,
  spec,
  stepInvariant,
  system,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import { IDENTITY, replicas, resultsOf } from './both-engines.ts';

const ORDER = 'may iterate in different orders';
type Logs = Map<ProcessId, List<string>>;

/** Replicas that append the same entries on their own, and an alarm that must not ring. */
const auditing = (isAlarming: (logs: Logs) => boolean): Spec =>
  spec(
    system({
      name: 'audit',
      define: () =>
        behaviour(
          {
            logs: Map(replicas.map((one): [ProcessId, List<string>] => [one, List(['start'])])),
            alarm: false,
          },
          {
            append: forEach(
              replicas,
              ({ logs }, one) =>
                logs.get(one)?.size === 1 && { logs: logs.update(one, (log) => log?.push('x')) },
            ),
            audit: ({ logs, alarm }) =>
              !alarm && logs.every((log) => log.size === 2) && isAlarming(logs) && { alarm: true },
          },
        ),
    }),
    { about: 'no false alarm', properties: [invariant('no alarm', ({ alarm }) => !alarm)] },
  );

describe('a function that compares values by identity is rejected by both engines', () => {
  test('the logs of two replicas', async () => {
    expect(await resultsOf(auditing((logs) => logs.first() !== logs.last()))).toEqual([
      IDENTITY,
      IDENTITY,
    ]);
    expect(await resultsOf(auditing((logs) => !logs.first()?.equals(logs.last())))).toEqual([
      'holds',
      'holds',
    ]);
  });
});

type Subject = ProtocolSubject<{ owner: boolean; client: Client }, unknown>;

const { protocol, role, sendAll, step } = vocabulary<
  { readonly kind: 'offer'; readonly lease: Lease },
  'owner' | 'client'
>();

interface Lease {
  readonly until: number;
  readonly holders: Set<string>;
}

const Entry = Record({ term: 0, text: '' });
type Entry = ReturnType<typeof Entry>;

interface Client {
  readonly seen: List<Entry>;
  readonly last: Entry;
  readonly lease: Lease;
  readonly members: Set<string>;
  readonly isDone: boolean;
}

const client: Client = {
  seen: List([Entry({ term: 1, text: 'a' })]),
  last: Entry({ term: 1, text: 'a' }),
  lease: { until: 1, holders: Set(['a', 'b', 'c']) },
  members: Set(['a', 'b', 'c']),
  isDone: false,
};

type Answer = (client: Client, lease: Lease) => boolean;

/** Two clients that get a lease equal to their own, and do what an answer says. */
const leases = (answer: Answer, where: 'handler' | 'action') =>
  protocol({
    name: 'leasing',
    roles: () => ({
      owner: {
        count: 1,
        role: role({
          initial: () => false,
          actions: {
            offer: (sent, { all }) =>
              !sent && step(true, sendAll(all('client'), { kind: 'offer', lease: client.lease })),
          },
        }),
      },
      client: {
        count: 2,
        role: role<Client>({
          initial: () => client,
          actions: {
            finish: (state) =>
              where === 'action' &&
              !state.isDone &&
              answer(state, state.lease) &&
              step({ ...state, isDone: true }),
          },
          on: {
            offer: (state, { lease }) =>
              where === 'handler' && answer(state, lease) && step({ ...state, isDone: true }),
          },
        }),
      },
    }),
  });

const leasing = (answer: Answer, where: 'handler' | 'action'): Spec =>
  spec(leases(answer, where), {
    about: 'leases',
    properties: [invariant('ok', () => true)],
  });

/** Functions that a careful author writes by accident, and the remedy that they need. */
const BY_ACCIDENT: Readonly<globalThis.Record<string, readonly [Answer, string]>> = {
  'the last entry seen': [({ seen, last }) => seen.last() === last, IDENTITY],
  'a lease from a message': [({ lease }, offered) => lease === offered, IDENTITY],
  'an array that includes a record': [({ seen, last }) => [...seen].includes(last), IDENTITY],
  'the place of a record in an array': [
    ({ seen, last }) => seen.toArray().indexOf(last) === 0,
    IDENTITY,
  ],
  'a native set of records': [({ seen, last }) => new globalThis.Set(seen).has(last), IDENTITY],
  'a native map keyed by records': [
    ({ seen, last }) => new globalThis.Map(seen.map((entry) => [entry, 1])).has(last),
    IDENTITY,
  ],
  'plain objects in a list': [({ lease }, offered) => List([lease]).includes(offered), IDENTITY],
  'a set of plain objects': [({ lease }, offered) => Set([lease, offered]).size === 1, IDENTITY],
  'the first member': [({ members }) => members.first() === 'a', ORDER],
  'the second member': [({ members }) => [...members][1] === 'b', ORDER],
  'the last member': [({ members }) => members.last() === 'c', ORDER],
  'the first key': [({ members }) => Object.keys(members.toMap().toObject())[0] === 'a', ORDER],
  'the text of a set': [({ members }) => members.join() === 'a,b,c', ORDER],
  'the first field': [({ lease }) => Object.keys(lease)[0] === 'until', ORDER],
  'the successor in a ring': [
    ({ members }) => {
      const ring = members.toArray();
      return ring[(ring.indexOf('a') + 1) % ring.length] === 'b';
    },
    ORDER,
  ],
};

/** Functions that do the same correctly. */
const CORRECT: Readonly<globalThis.Record<string, Answer>> = {
  'equal records': ({ seen, last }) => is(seen.last(), last),
  'a list that includes a record': ({ seen, last }) => seen.includes(last),
  'a set of records': ({ seen, last }) => seen.toSet().has(last),
  'texts in an array': ({ members }) => [...members].includes('b'),
  'numbers of a lease': ({ lease }, offered) => lease.until === offered.until,
  'the least member': ({ members }) => [...members].sort()[0] === 'a',
  'a set that does not change': ({ members }) => members.add('a') === members,
  'one part read twice': ({ lease }) => [lease].includes(lease),
  'values compared as objects': ({ lease }) => Set([value({ ...lease })]).has(value({ ...lease })),
};

describe.each(['handler', 'action'] as const)('in a %s', (where) => {
  // An action gets no message.
  const isPossible = (name: string) => where === 'handler' || !/lease from|plain/.test(name);

  test.each(Object.entries(BY_ACCIDENT).filter(([name]) => isPossible(name)))(
    '%s is rejected',
    async (_, [answer, remedy]) => {
      expect(await resultsOf(leasing(answer, where))).toEqual([remedy, remedy]);
    },
  );

  test.each(Object.entries(CORRECT))('%s is accepted', async (_, answer) => {
    expect(await resultsOf(leasing(answer, where))).toEqual(['holds', 'holds']);
  });
});

const clients = leases(() => true, 'action');
const quiet = { about: 'leases', properties: [] };
const withBound = (size: ReturnType<typeof atMost<Subject, 'client'>>) =>
  spec(clients, { ...quiet, bounds: { size } });
const noting = (note: (before: Client, after: Client) => number) =>
  spec(
    observe(clients, { initial: 0, note: { client: note }, record: (_, one: number) => one }),
    quiet,
  );

test.each<[string, Spec, string]>([
  [
    'a pair of processes',
    spec(clients, {
      ...quiet,
      properties: [
        invariant(
          'ok',
          eachPair('client', (one, other) => one.last !== other.last),
        ),
      ],
    }),
    IDENTITY,
  ],
  [
    'a step of a process',
    spec(clients, {
      ...quiet,
      properties: [
        stepInvariant(
          'ok',
          eachStep('client', (before, after) => before.last === after.last),
        ),
      ],
    }),
    IDENTITY,
  ],
  [
    'a step of the whole',
    spec(clients, {
      ...quiet,
      properties: [
        stepInvariant(
          'ok',
          (before, after) => before.client.last()?.seen === after.client.last()?.seen,
        ),
      ],
    }),
    IDENTITY,
  ],
  [
    'the state and a message',
    spec(clients, {
      ...quiet,
      properties: [
        invariant('ok', ({ client }, { inFlight }) =>
          inFlight.every(({ message }) => Reflect.get(message, 'lease') !== client.first()?.lease),
        ),
      ],
    }),
    IDENTITY,
  ],
  [
    'the members of a set',
    spec(clients, {
      ...quiet,
      properties: [invariant('ok', ({ client }) => client.first()?.members.first() === 'a')],
    }),
    ORDER,
  ],
  [
    'a bound',
    withBound(
      atMost(0, 'client', ({ seen, last, isDone }) => (isDone && seen.last() !== last ? 1 : 0)),
    ),
    IDENTITY,
  ],
  [
    'a bound by order',
    withBound(
      atMost(1, 'client', ({ members, isDone }) => (isDone ? [...members].indexOf('b') : 0)),
    ),
    ORDER,
  ],
  [
    'the note of a history',
    noting((before, after) => (before.last === after.last ? 0 : 1)),
    IDENTITY,
  ],
])('%s outside of the model is compared in the same way', async (_, given, remedy) => {
  expect(await resultsOf(given)).toEqual([remedy, remedy]);
});

test('processes and their states keep their order', async () => {
  const properties = [
    invariant<Subject>('ok', ({ client }) => client.keySeq().first() !== undefined),
  ];
  expect(await resultsOf(spec(clients, { ...quiet, properties }))).toEqual(['holds', 'holds']);
});
