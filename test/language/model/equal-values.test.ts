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
  processes,
  type Spec,
  spec,
  stepInvariant,
  system,
  value,
  vocabulary,
} from '../../../checker/index.ts';
import { ModelError } from '../../../checker/language/errors.ts';
import type { ProtocolSubject, SystemSubject } from '../../../checker/language/model/subject.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import type { EngineName } from '../../../checker/search/engine/result.ts';
import { searching } from '../../reference/agreement.ts';

/** The verdict of an engine, or the reason for which it refuses a model. */
async function answerOf(faulty: Spec, engine: EngineName): Promise<string> {
  try {
    const { outcome, properties } = await checkConfiguration(
      configure(faulty),
      searching('bfs', { engine }),
    );
    return `${outcome}${properties.map(({ path }) => (path ? ` after ${path.steps.length}` : '')).join('')}`;
  } catch (error) {
    if (!(error instanceof ModelError)) throw error;
    const [, remedy] =
      /(compare them with equals|may iterate in different orders)/.exec(error.message) ?? [];
    return remedy ?? error.message;
  }
}

const answersOf = (faulty: Spec) =>
  Promise.all([answerOf(faulty, 'fast'), answerOf(faulty, 'reference')]);

const IDENTITY = 'compare them with equals';
const ORDER = 'may iterate in different orders';

const replicas = processes('replica', 3);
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
    expect(await answersOf(auditing((logs) => logs.first() !== logs.last()))).toEqual([
      IDENTITY,
      IDENTITY,
    ]);
    expect(await answersOf(auditing((logs) => !logs.first()?.equals(logs.last())))).toEqual([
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
      expect(await answersOf(leasing(answer, where))).toEqual([remedy, remedy]);
    },
  );

  test.each(Object.entries(CORRECT))('%s is accepted', async (_, answer) => {
    expect(await answersOf(leasing(answer, where))).toEqual(['holds', 'holds']);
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
  expect(await answersOf(given)).toEqual([remedy, remedy]);
});

test('processes and their states keep their order', async () => {
  const properties = [
    invariant<Subject>('ok', ({ client }) => client.keySeq().first() !== undefined),
  ];
  expect(await answersOf(spec(clients, { ...quiet, properties }))).toEqual(['holds', 'holds']);
});

describe('a state may be copied in every way', () => {
  interface Account {
    readonly balance: number;
    readonly entries: readonly number[];
  }

  test.each<[string, (account: Account) => Account]>([
    ['structuredClone', (account) => structuredClone(account)],
    ['JSON', (account) => JSON.parse(JSON.stringify(account))],
    ['spread', (account) => ({ ...account, entries: [...account.entries] })],
    ['assign', (account) => Object.assign({}, account)],
    ['entries', (account) => Object.fromEntries(Object.entries(account)) as unknown as Account],
    ['rest', ({ balance, ...others }) => ({ balance, ...others })],
    [
      'a clone of a part',
      ({ balance, entries }) => ({ balance, entries: structuredClone(entries) }),
    ],
    ['a clone of a copy', (account) => structuredClone({ ...account })],
  ])('%s', async (_, copyOf) => {
    const model = system({
      name: 'account',
      define: () =>
        behaviour<Account>(
          { balance: 0, entries: [0] },
          {
            pay: (account) => {
              const { balance, entries } = copyOf(account);
              return balance < 3 && { balance: balance + 1, entries: [...entries, balance + 1] };
            },
          },
        ),
    });
    const properties = [
      invariant<SystemSubject<Account>>('no third payment', ({ balance }) => balance < 3),
      invariant<SystemSubject<Account>>('copies are equal', (account) =>
        is(copyOf(account).balance, account.balance),
      ),
    ];
    expect(await answersOf(spec(model, { about: 'payments', properties }))).toEqual([
      'violated after 3',
      'violated after 3',
    ]);
  });
});

test.each<[string, <State>(state: State) => State]>([
  ['structuredClone', (state) => structuredClone(state)],
  ['JSON', (state) => JSON.parse(JSON.stringify(state))],
])('a copy of process ids by %s is rejected, since it would equal no id', async (by, copyOf) => {
  interface Lease {
    readonly owner: ProcessId | null;
    readonly isRenewed: boolean;
  }
  const leases = system({
    name: 'leases',
    define: () =>
      behaviour<Lease>(
        { owner: null, isRenewed: false },
        {
          take: forEach(replicas, ({ owner }, one) => owner === null && { owner: one }),
          renew: forEach(
            replicas,
            (lease, one) => copyOf(lease).owner === one && { isRenewed: true },
          ),
        },
      ),
  });
  const properties = [
    invariant<SystemSubject<Lease>>('nobody renews', ({ isRenewed }) => !isRenewed),
  ];
  const refusal = expect.stringMatching(new RegExp(`${by}, .* Use \\{ \\.\\.\\.state \\}`));
  expect(await answersOf(spec(leases, { about: 'leases', properties }))).toEqual([
    refusal,
    refusal,
  ]);
});

describe('a constant of the module', () => {
  type Mode = { readonly is: 'idle' | 'busy' };
  const IDLE: Mode = { is: 'idle' };
  const worker = (isIdle: (mode: Mode) => boolean, first: Mode) =>
    spec(
      system({
        name: 'worker',
        define: () =>
          behaviour<{ readonly mode: Mode; readonly isDone: boolean }>(
            { mode: first, isDone: false },
            {
              begin: ({ mode }) => mode.is === 'idle' && { mode: { is: 'busy' } },
              end: ({ mode }) => mode.is === 'busy' && { mode: IDLE },
              finish: ({ mode, isDone }) => !isDone && isIdle(mode) && { isDone: true },
            },
          ),
      }),
      { about: 'it ends', properties: [invariant('it is not done', ({ isDone }) => !isDone)] },
    );

  test.each([
    ['is in the first state', IDLE],
    ['is equal to an object in the first state', { is: 'idle' } as const],
  ])('that %s cannot be compared by identity', async (_, first) => {
    expect(await answersOf(worker((mode) => mode === IDLE, first))).toEqual([IDENTITY, IDENTITY]);
    expect(await answersOf(worker(({ is }) => is === IDLE.is, first))).toEqual([
      'violated after 1',
      'violated after 1',
    ]);
  });
});
