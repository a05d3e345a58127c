import {
  choice,
  integer,
  type Outcome,
  type ProcessId,
  type Rising,
  rising,
  vocabulary,
} from '../checker/index.ts';

export type Token = Rising<'token'>;
export const Token = rising('token', { from: 1 });

type Message =
  | { readonly kind: 'ask' | 'refused' }
  | { readonly kind: 'granted'; readonly token: Token };

export interface Keeper {
  readonly holder: ProcessId | null;
  readonly token: Token;
}

export interface Client {
  readonly at: 'away' | 'asking' | 'holding';
  readonly token: Token;
}

const { role, protocol, step, send, sendAll, start, stop } = vocabulary<
  Message,
  'keeper' | 'client',
  'lease'
>();

const keeper = (order: 'strict' | 'lax') =>
  role<Keeper>({
    initial: () => ({ holder: null, token: Token.none }),
    durable: ['token'],
    durableTimers: ['lease'],
    on: {
      ask(before, { from }, { isRunning }): Outcome<Keeper, Message> {
        if (isRunning('lease') && order === 'strict')
          return step(before, send(from, { kind: 'refused' }));
        const token = before.token === Token.none ? Token.first : before.token.next;
        return step(
          { holder: from, token },
          send(from, { kind: 'granted', token }),
          start('lease', 2),
        );
      },
    },
    timers: { lease: (before) => step({ ...before, holder: null }) },
    recover: (before) => step(before),
  });

const client = role<Client>({
  initial: () => ({ at: 'away', token: Token.none }),
  initialTimers: { lease: 1 },
  actions: {
    ask: (before, { all, remaining }) =>
      before.at === 'away' &&
      remaining('lease') === undefined &&
      step<Client>({ ...before, at: 'asking' }, sendAll(all('keeper'), { kind: 'ask' })),
    leave: (before) =>
      before.at === 'holding' && step<Client>({ ...before, at: 'away' }, stop('lease')),
  },
  on: {
    granted: (before, { token }) =>
      before.at === 'asking' && step<Client>({ at: 'holding', token }, start('lease', 1)),
    refused: (before) => step<Client>({ ...before, at: 'away' }),
  },
  timers: { lease: (before) => step<Client>({ ...before, at: 'away' }) },
  alphabet: () => [{ kind: 'ask' }],
});

export const leases = protocol({
  name: 'leases',
  parameters: {
    clients: integer(2, { from: 1, to: 3 }),
    order: choice('strict', 'lax'),
    once: false,
  },
  roles: ({ clients, order }) => ({
    keeper: { count: 1, role: keeper(order) },
    client: { count: clients, symmetric: true, role: client },
  }),
});
