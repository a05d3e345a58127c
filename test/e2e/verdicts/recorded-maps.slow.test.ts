import { isOrdered, List, Map, OrderedMap, Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  observe,
  type ProcessId,
  processes,
  type SubjectOf,
  spec,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';

const ENGINES = ['fast', 'reference'] as const;

test.each(ENGINES)('a vote added to a copy of the votes counts: %s', async (engine) => {
  const voters = processes('voter', 2);
  const [coordinator] = processes('coordinator', 1);
  type Vote = 'yes' | 'no' | null;
  const ownVote = system({
    name: 'own-vote',
    define: () =>
      behaviour(
        {
          votes: Map(voters.map((one) => [one, null as Vote])),
          own: null as Vote,
          committed: false,
        },
        {
          vote: forEach(
            voters,
            ({ votes }, one) => votes.get(one) === null && { votes: votes.set(one, 'yes') },
          ),
          voteItself: ({ own }) =>
            own === null && [{ own: 'yes' as const }, { own: 'no' as const }],
          // The coordinator forgets its own vote.
          commit: ({ votes, own, committed }) =>
            !committed &&
            own !== null &&
            votes.every((vote) => vote === 'yes') && { committed: true },
        },
      ),
  });
  const configuration = configure(
    spec(ownVote, {
      about: 'a vote',
      properties: [
        invariant(
          'nobody has voted against what is committed',
          ({ votes, own, committed }) => !committed || !votes.set(coordinator!, own).includes('no'),
        ),
      ],
    }),
  );
  const { properties } = await checkConfiguration(configuration, searching('bfs', { engine }));
  expect(properties[0]).toMatchObject({ status: 'violated' });
  expect(properties[0]?.path?.steps).toHaveLength(4);
});

const accounts = processes('account', 2);
type Balances = Map<(typeof accounts)[number], number>;
interface Bank {
  readonly balances: Balances;
  readonly snapshot: unknown;
}
const Snapshot = Record<{ of: Balances | null }>({ of: null }, 'Snapshot');

/** Ways to store a copy of the balances, and to read it. */
const COPIES: Readonly<
  globalThis.Record<string, readonly [(bank: Bank) => unknown, (kept: never) => Balances]>
> = {
  itself: [({ balances }) => balances, (kept: Balances) => kept],
  'in a record': [
    ({ balances }) => Snapshot({ of: balances }),
    (kept: { of: Balances }) => kept.of,
  ],
  'in an object in a list': [
    ({ balances }) => List([{ balances }]),
    (kept: List<{ balances: Balances }>) => kept.first()!.balances,
  ],
  'in the whole state': [(bank) => bank, (kept: Bank) => kept.balances],
  'in a copy of the state': [(bank) => [{ ...bank }], (kept: readonly [Bank]) => kept[0].balances],
  changed: [
    ({ balances }) => balances.set(accounts[0]!, 0),
    (kept: Balances) => kept.set(accounts[0]!, 0),
  ],
};

test.each(Object.keys(COPIES))('a snapshot of a map does not change: %s', async (name) => {
  const [copy, restore] = COPIES[name]!;
  const bank = system({
    name: 'snapshot',
    define: () =>
      behaviour<Bank>(
        { balances: Map(accounts.map((one) => [one, 0])), snapshot: null },
        {
          deposit: forEach(
            accounts,
            ({ balances }, one) =>
              balances.get(one)! < 2 && { balances: balances.update(one, (old) => old! + 1) },
          ),
          take: (state) => state.snapshot === null && { snapshot: copy(state) },
        },
      ),
  });
  const configuration = configure(
    spec(bank, {
      about: 'a snapshot',
      properties: [
        invariant(
          'no balance falls',
          ({ balances, snapshot }) =>
            snapshot === null ||
            accounts.every((one) => restore(snapshot as never).get(one)! <= balances.get(one)!),
        ),
      ],
    }),
  );
  const [fast, reference] = await Promise.all(
    ENGINES.map((engine) => checkConfiguration(configuration, searching('bfs', { engine }))),
  );
  expect(fast).toMatchObject({ outcome: 'holds', states: reference?.states });
  expect(reference).toMatchObject({ outcome: 'holds' });
});

test.each(ENGINES)('a history keeps copies of itself and of its maps: %s', async (engine) => {
  const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'client'>();
  const counters = protocol({
    name: 'counters',
    roles: () => ({
      client: {
        count: 2,
        role: role<number>({
          initial: () => 0,
          actions: { count: (n) => n < 2 && step(n + 1) },
        }),
      },
    }),
  });
  const clients = processes('client', 2);
  interface Counts {
    readonly now: Map<(typeof clients)[number], number>;
    readonly before: unknown;
    readonly whole: unknown;
  }
  const observed = observe(counters, {
    initial: (): Counts => ({
      now: Map(clients.map((one) => [one, 0])),
      before: null,
      whole: null,
    }),
    note: { client: (_: number, after: number, self) => ({ self, after }) },
    record: (history, { self, after }) => ({
      now: history.now.set(self, after),
      before: history.now,
      whole: history.whole ?? history,
    }),
  });
  const configuration = configure(
    spec(observed, {
      about: 'counts',
      properties: [
        invariant('one count rises by one', (_, { history: { now, before, whole } }) => {
          if (before === null) return true;
          const sum = (counts: unknown) => (counts as Counts['now']).reduce((a, b) => a + b, 0);
          return sum(now) === sum(before) + 1 && sum((whole as Counts).now) === 0;
        }),
      ],
    }),
  );
  expect(await checkConfiguration(configuration, searching('bfs', { engine }))).toMatchObject({
    outcome: 'holds',
  });
});

describe.each(ENGINES)('a map that is keyed by process ids at the start: %s engine', (engine) => {
  const servers = processes('server', 3);
  const [first] = servers;
  type Members = Map<ProcessId, number>;
  const found = async (members: Members, change: (members: Members, one: ProcessId) => Members) => {
    const group = system({
      name: 'group',
      define: () =>
        behaviour(
          { members },
          { change: forEach(servers, (state, one) => ({ members: change(state.members, one) })) },
        ),
    });
    const properties = [
      invariant<SubjectOf<typeof group>>(
        'the first server is no last one of three',
        ({ members: now }) => now.size < 3 || !isOrdered(now) || now.keySeq().last() !== first,
      ),
    ];
    const configuration = configure(spec(group, { about: 'a group of servers', properties }));
    const result = await checkConfiguration(
      configuration,
      searching('bfs', { engine, keepGoing: true }),
    );
    return [result.states, result.outcome];
  };

  test('may get and lose keys', async () => {
    const toggled = (members: Members, one: ProcessId) =>
      members.has(one) ? members.delete(one) : members.set(one, 0);
    expect(await found(Map([[servers[0]!, 0]]), toggled)).toEqual([8, 'holds']);
  });

  test('may have an order, from the start or later', async () => {
    const toEnd = (members: Members, one: ProcessId) => members.delete(one).set(one, 0);
    const all = servers.map((one): [ProcessId, number] => [one, 0]);
    expect(await found(OrderedMap(all), toEnd)).toEqual([6, 'violated']);
    const startingWith = (members: Members, one: ProcessId) =>
      members.sortBy((_, key) => (key === one ? '' : String(key)));
    expect(await found(Map(all), startingWith)).toEqual([4, 'holds']);
  });
});
