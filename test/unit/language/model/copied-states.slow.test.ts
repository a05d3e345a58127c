import { is } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  spec,
  system,
} from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import { IDENTITY, replicas, resultsOf } from './both-engines.ts';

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
    expect(await resultsOf(spec(model, { about: 'payments', properties }))).toEqual([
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
  expect(await resultsOf(spec(leases, { about: 'leases', properties }))).toEqual([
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
    expect(await resultsOf(worker((mode) => mode === IDLE, first))).toEqual([IDENTITY, IDENTITY]);
    expect(await resultsOf(worker(({ is }) => is === IDLE.is, first))).toEqual([
      'violated after 1',
      'violated after 1',
    ]);
  });
});
