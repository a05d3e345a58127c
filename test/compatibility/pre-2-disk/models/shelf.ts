import {
  type Message as AnyMessage,
  choice,
  integer,
  type Outcome,
  type Rising,
  rising,
  rulebook,
  vocabulary,
} from '../checker/index.ts';

export type Token = Rising<'token'>;
export const Token = rising('token', { from: 1 });

type Message =
  | { readonly kind: 'ask' | 'refused' | 'written' | 'read' }
  | { readonly kind: 'granted'; readonly token: Token }
  | { readonly kind: 'write'; readonly token: Token }
  | { readonly kind: 'value'; readonly value: number };

export interface Keeper {
  /** The next one to grant. */
  readonly token: Token;
  /** The highest one that has written. */
  readonly newest: Token;
  readonly value: number;
}

export interface Client {
  readonly at: 'away' | 'asking' | 'holding' | 'writing' | 'reading' | 'refused' | 'done';
  readonly token: Token;
  readonly value: number | null;
}

const rules = rulebook({
  /** The keeper takes no write with a token that is older than another one's. */
  isCurrent: (token: Token, newest: Token) => token >= newest,
  isKept: (kind: AnyMessage['kind']) => kind === 'write',
});

const { role, protocol, step, send, sendAll, start } = vocabulary<
  Message,
  'keeper' | 'client',
  'lease'
>();

const keeper = (lease: number) =>
  role<Keeper>({
    initial: () => ({ token: Token.first, newest: Token.none, value: 0 }),
    durable: ['token', 'newest', 'value'],
    on: {
      ask(before, { from }, { isRunning }): Outcome<Keeper, Message> {
        if (isRunning('lease')) return false;
        const { token } = before;
        return step(
          { ...before, token: token.next },
          send(from, { kind: 'granted', token }),
          start('lease', lease),
        );
      },
      write: (before, { from, kind, token }) =>
        rules.isCurrent(token, before.newest)
          ? step(
              { ...before, newest: token, value: rules.isKept(kind) ? 1 : before.value },
              send(from, { kind: 'written' }),
            )
          : step(before, send(from, { kind: 'refused' })),
      read: (before, { from }) => step(before, send(from, { kind: 'value', value: before.value })),
    },
    timers: { lease: (before) => step(before) },
  });

const client = role<Client>({
  initial: () => ({ at: 'away', token: Token.none, value: null }),
  actions: {
    ask: (before, { all }) =>
      before.at === 'away' &&
      step<Client>({ ...before, at: 'asking' }, sendAll(all('keeper'), { kind: 'ask' })),
    write: (before, { all }) =>
      before.at === 'holding' &&
      step<Client>(
        { ...before, at: 'writing' },
        sendAll(all('keeper'), { kind: 'write', token: before.token }),
      ),
    read: (before, { all }) =>
      before.at === 'away' &&
      step<Client>({ ...before, at: 'reading' }, sendAll(all('keeper'), { kind: 'read' })),
  },
  on: {
    granted: (before, { token }) => step<Client>({ ...before, at: 'holding', token }),
    refused: (before) => step<Client>({ ...before, at: 'refused' }),
    written: (before) => step<Client>({ ...before, at: 'done' }),
    value: (before, { value }) => step<Client>({ ...before, at: 'done', value }),
  },
});

export const shelf = protocol({
  name: 'shelf',
  parameters: { clients: integer(2, { from: 1, to: 3 }), lease: choice('short', 'long') },
  rules,
  roles: ({ clients, lease }) => ({
    keeper: { count: 1, role: keeper(lease === 'short' ? 1 : 2) },
    client: { count: clients, symmetric: true, role: client },
  }),
});
