import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../checker/index.ts';
import { Api, endsOf } from './results.ts';

let memory = 0;
test('code that has mutable state in its module is rejected', async () => {
  await expect(
    endsOf(async ({ api }) => (memory++ % 2 === 0 ? api.one() : api.two())),
  ).rejects.toThrow(/run behaved differently when it was replayed.*first: calls api.one/s);
});

test('the error for hidden state names packages for ids, and the ways out', async () => {
  await expect(endsOf(async ({ api }) => Reflect.apply(api.one, api, [memory++]))).rejects.toThrow(
    /hidden mutable state.*nanoid or uuid.*crypto\.randomUUID\(\).*freshModules.*fakes live/s,
  );
});

test('a property that reads a misspelt task gets a warning', async () => {
  const model = inEveryOrder({
    name: 'typo',
    world: { api: new Api() },
    tasks: { worker: ({ api }) => api.one() },
  });
  const properties = [
    invariant('it reads', (state) => {
      const { api, wroker } = state as { api: Api; wroker?: object };
      return api.calls < 5 && !wroker;
    }),
  ];
  const { diagnostics } = await check(spec(model, { about: 'a typo', properties }));
  expect(diagnostics.map(({ code }) => code)).toContain('unknown-field');
});

const requests: string[] = [];
const server = createServer(({ url = '' }, response) => {
  requests.push(url);
  response.end();
});
beforeAll(() => new Promise<void>((then) => server.listen(0, '127.0.0.1', then)));
afterAll(() => new Promise<void>((then) => server.close(() => then())));

test('code that uses the network is rejected, and nothing is sent', async () => {
  const { port } = server.address() as AddressInfo;
  await expect(endsOf(async () => fetch(`http://127.0.0.1:${port}/`))).rejects.toThrow(
    /the code uses fetch/,
  );
  const run = async () => connect({ port, host: '127.0.0.1' }).on('error', () => {});
  await expect(endsOf(run)).rejects.toThrow(/the code uses the network/);
  expect(requests).toEqual([]);
});

test('a connection that is open before the search sends nothing', async () => {
  const { port } = server.address() as AddressInfo;
  const socket = connect({ port, host: '127.0.0.1' });
  await once(socket, 'connect');
  for (const send of ['write', 'end'] as const) {
    const run = async () => void socket[send]('GET /sent HTTP/1.1\r\nHost: x\r\n\r\n');
    await expect(endsOf(run)).rejects.toThrow(/the code uses the network/);
  }
  socket.end();
  await once(socket, 'close');
  expect(requests).toEqual([]);
});

test('fake timers of a test are rejected', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  try {
    await expect(endsOf(({ api }) => api.one())).rejects.toThrow(/vi.useRealTimers/);
  } finally {
    vi.useRealTimers();
  }
});

const checkCounter = (counter: { next(): Promise<number> }) =>
  check(
    spec(
      inEveryOrder({
        name: 'hidden',
        world: { counter },
        tasks: { run: ({ counter }) => counter.next() },
      }),
      { about: 'a counter', properties: [invariant('x', () => true)] },
    ),
  );

test('fakes with hidden data are rejected', async () => {
  class Private {
    #count = 0;
    async next() {
      return ++this.#count;
    }
  }
  await expect(checkCounter(new Private())).rejects.toThrow(/Remove the #/);
  let count = 0;
  await expect(checkCounter({ next: async () => ++count })).rejects.toThrow(/outside its fields/);
});

test('names that a task and a fake share are rejected', () => {
  const world = { ann: { ask: async () => 1 } };
  expect(() => inEveryOrder({ name: 'x', world, tasks: { ann: ({ ann }) => ann.ask() } })).toThrow(
    /"ann" names both a fake and a task/,
  );
});

test('a method that gets a function runs in the code, without the fields of its fake', async () => {
  const run = async ({ api }: { api: { one(...given: unknown[]): Promise<unknown> } }) =>
    api.one(() => {}).catch(() => 'caught');
  await expect(endsOf(run)).rejects.toThrow(/api.calls is a field .* must call another method/);
  const chain = { next: async () => Object.assign(1, { exec: () => {} }) };
  await expect(checkCounter(chain)).rejects.toThrow(/get next\(\) { return/);
});
