import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { invariant, type ProcessId, spec, vocabulary } from '../../../../checker/index.ts';

type Message =
  | { readonly kind: 'request' | 'done' | 'reply' }
  | { readonly kind: 'tick'; readonly count: number };

const { role, protocol, step, send, sendAll } = vocabulary<Message, 'server' | 'client'>();

/** The counters of the clients make the search large enough to call handlers with messages that cannot arrive. */
const client = role<number>({
  initial: () => 0,
  actions: {
    ask: (count, { all }) => step(count, sendAll(all('server'), { kind: 'request' })),
    count: (count, { all }) =>
      count < 20 && step(count + 1, sendAll(all('server'), { kind: 'tick', count })),
  },
});

interface Server {
  readonly client: ProcessId | null;
}

/** The server tells itself "done" after a request, and runs `withoutClient` if it has not stored the sender. */
function replySpec(storesClient: boolean, withoutClient: (state: Server) => unknown) {
  const server = role<Server>({
    initial: () => ({ client: null }),
    on: {
      request: (state, { from }, { self }) =>
        state.client === null &&
        step(storesClient ? { client: from } : state, send(self, { kind: 'done' })),
      done: (state) =>
        state.client === null
          ? (withoutClient(state) as never)
          : step(state, send(state.client, { kind: 'reply' })),
    },
  });
  const roles = () => ({ server: { count: 1, role: server }, client: { count: 2, role: client } });
  return spec(protocol({ name: 'reply', roles }), {
    about: 'a handler that relies on an invariant',
    network: 'any',
    properties: [invariant('counts stay small', ({ client }) => client.every((n) => n <= 20))],
  });
}

describe.each<[string, (state: Server) => unknown]>([
  ['addressed to null', (state) => step(state, send(state.client!, { kind: 'reply' }))],
  ['Return step', (state) => state],
  ['mutates its input', (state) => Object.assign(state, { client: null })],
])('a handler whose result is rejected with "%s"', (message, withoutClient) => {
  test('is accepted if no execution makes that call', async () => {
    expect(await check(replySpec(true, withoutClient))).toMatchObject({ outcome: 'holds' });
  });

  test('is rejected if an execution does', async () => {
    await expect(check(replySpec(false, withoutClient))).rejects.toThrow(message);
  });
});

test('an impure handler is rejected even if no execution makes that call', async () => {
  let count = 0;
  const impure = replySpec(true, () => step({ client: null, count: count++ }));
  await expect(check(impure)).rejects.toThrow('returned different results for the same input');
});

test.each([120, 300])('a chain of %i replies leads to its counterexample', async (hops) => {
  const server = role<boolean>({
    initial: ({ self }) => step(false, send(self, { kind: 'tick', count: hops })),
    on: {
      tick: (hasExpired, { count }, { self }) =>
        count > 0 ? step(hasExpired, send(self, { kind: 'tick', count: count - 1 })) : step(true),
    },
  });
  const roles = () => ({ server: { count: 1, role: server }, client: { count: 0, role: client } });
  const chain = spec(protocol({ name: 'hops', roles }), {
    about: 'a message with a hop limit, forwarded without a change of state',
    network: 'any',
    properties: [invariant('never expires', ({ server }) => !server.includes(true))],
  });
  const { counterexample } = await check(chain);
  expect(counterexample?.text).toContain(`${hops + 1} steps`);
});
