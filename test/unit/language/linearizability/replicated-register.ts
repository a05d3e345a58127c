import {
  calls,
  linearizable,
  register,
  type Spec,
  sequentiallyConsistent,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

type Message =
  | { readonly kind: 'set' | 'ask' | 'done'; readonly attempt: number }
  | { readonly kind: 'told'; readonly attempt: number; readonly value: number };

const { role, protocol, step, send, sendAll } = vocabulary<Message, 'replica' | 'client'>();

/** Holds 0 until it is set, then 1. */
const replica = role<number>({
  initial: () => 0,
  on: {
    set: (_, { from, attempt }) => step(1, send(from, { kind: 'done', attempt })),
    ask: (held, { from, attempt }) =>
      step(held, send(from, { kind: 'told', attempt, value: held })),
  },
});

interface Client {
  readonly at: 'idle' | 'writing' | 'reading' | 'over';
  readonly told: number | null;
  /** Distinguishes replies to this call from replies to a call before a crash. */
  readonly attempt: number;
}

/** Writes to all replicas and waits for one reply, or reads from one replica. */
const client = (believesOldReplies: boolean) => {
  const isOld = (client: Client, attempt: number) =>
    attempt !== client.attempt && !believesOldReplies;
  return role<Client>({
    initial: () => ({ at: 'idle', told: null, attempt: 0 }),
    durable: ['attempt'],
    actions: {
      write: ({ at, told, attempt: last }, { all }) => {
        const attempt = last + 1;
        const next: Client = { at: 'writing', told, attempt };
        return at === 'idle' && step(next, sendAll(all('replica'), { kind: 'set', attempt }));
      },
      read: ({ at, told, attempt: last }, { all }) => {
        const attempt = last + 1;
        const next: Client = { at: 'reading', told, attempt };
        return (
          at === 'idle' &&
          all('replica').map((one) => step(next, send(one, { kind: 'ask', attempt })))
        );
      },
    },
    on: {
      done: (client, { attempt }) =>
        client.at === 'writing' && !isOld(client, attempt) && step({ ...client, at: 'over' }),
      told: (client, { attempt, value }) =>
        client.at === 'reading' &&
        !isOld(client, attempt) &&
        step({ ...client, at: 'over', told: value }),
    },
  });
};

export const replicated = protocol({
  name: 'replicated register',
  parameters: { second: false, believesOldReplies: false },
  roles: ({ second, believesOldReplies }) => ({
    replica: { count: second ? 2 : 1, role: replica },
    client: { count: 2, role: client(believesOldReplies) },
  }),
});

export function specThat(keep: 'history' | 'monitor'): Spec {
  const observed = calls(replicated, {
    object: register(0),
    clients: {
      client: {
        invoked: (before, { at }) => {
          if (before?.at === at) return undefined;
          if (at === 'writing') return { kind: 'write', value: 1 };
          return at === 'reading' && { kind: 'read' };
        },
        answered: (before, after) => {
          if (after.at !== 'over' || before.at === 'over') return undefined;
          return before.at === 'writing' ? 'ok' : (after.told ?? undefined);
        },
      },
    },
    keep,
  });
  return spec(observed, {
    about: 'a register that is written to one replica of several and read from one',
    crashing: ['client'],
    properties: [
      linearizable('it is linearizable', observed),
      ...(keep === 'history'
        ? [sequentiallyConsistent('it is sequentially consistent', observed)]
        : []),
    ],
  });
}

export const KEPT = ['history', 'monitor'] as const;
export const FAULTS = { crash: 1, restart: 1 };
