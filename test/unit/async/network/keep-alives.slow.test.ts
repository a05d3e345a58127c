// When a keep-alive gives a silent peer up, and how long `fetch` keeps an unused connection.
import http from 'node:http';
import net from 'node:net';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { ignore, PORT, SERVER, sleep, specOf } from './support.ts';

/** Runs one execution, which takes the usual order after the schedule. */
async function execute(tasks: Parameters<typeof specOf>[0], schedule = ['writes:apart']) {
  const nodes = specOf(tasks, () => true);
  const { outcome } = await check(nodes, { set: { disconnect: 1 }, schedule });
  expect(outcome).toBe('holds');
}

const SILENT_BREAK = ['writes:apart', 'client:disconnect:client-1', 'client:silent:client'];

const server = () => void net.createServer((socket) => socket.on('error', ignore)).listen(PORT);

const dial = () => net.connect(PORT, SERVER).on('error', ignore).resume();

const onTimeout = (socket: net.Socket, listener: () => unknown) =>
  socket.on('error', ({ code }: NodeJS.ErrnoException) => code === 'ETIMEDOUT' && listener());

/** Calls `setKeepAlive` once for each list of arguments, when the socket has connected. */
function connected(...calls: readonly (readonly unknown[])[]) {
  return () => {
    const socket = dial();
    return socket.on('connect', () => {
      for (const args of calls) Reflect.apply(socket.setKeepAlive, socket, args);
    });
  };
}

/** The seconds after which a socket gets `ETIMEDOUT` after a break that it has missed. */
async function timeoutsOf(open: () => net.Socket): Promise<readonly number[]> {
  const times = new Set<number>();
  const client = () => {
    const start = Date.now();
    onTimeout(open(), () => times.add((Date.now() - start) / 1000));
    return { look: ignore };
  };
  await execute({ server, client }, SILENT_BREAK);
  return [...times];
}

// The times follow from the options that Linux reports for real sockets.
describe('a keep-alive', () => {
  test.each<[string, number[], () => net.Socket]>([
    ['with a delay', [15], () => dial().setKeepAlive(true, 5000)],
    ['without one, before the socket dials', [70], () => dial().setKeepAlive(true)],
    ['without one, after that', [7875], connected([true])],
    ['that is turned on again', [15], connected([true, 5000], [false], [true])],
    ['that is turned off', [], connected([true, 5000], [false])],
  ])('%s times out after %j s', async (_, expected, open) => {
    expect(await timeoutsOf(open)).toEqual(expected);
  });

  test('has an interval and a count if Node.js passes them on', async () => {
    const expected = net.Socket.prototype.setKeepAlive.length > 2 ? 22 : 12;
    expect(await timeoutsOf(connected([true, 2000, 5000, 4]))).toEqual([expected]);
  });

  test('of two hours does not prolong an execution with a heartbeat', async () => {
    expect(await timeoutsOf(() => setInterval(ignore, 20_000) && connected([true])())).toEqual([]);
  });

  test.each([
    ['a silent break', { disconnect: 1 }, (giveUp: () => void) => giveUp()],
    [
      'a dead machine, and so does the next dial',
      { crash: 1 },
      (giveUp: () => void) => onTimeout(dial(), giveUp),
    ],
  ])('times out beside a heartbeat after %s', async (_, faults, react) => {
    const client = () => {
      const state = { hasGivenUp: false };
      const giveUp = () => void Object.assign(state, { hasGivenUp: true });
      setInterval(ignore, 20_000);
      onTimeout(dial().setKeepAlive(true, 120_000), () => react(giveUp));
      return { state, look: ignore };
    };
    const model = inEveryOrder({ name: 'nodes', network: true, tasks: { server, client } });
    const nodes = spec(model, {
      about: 'a client that does not expect a timeout',
      faults,
      crashing: ['server'],
      properties: [invariant('it goes on', ({ client }) => !client.state?.hasGivenUp)],
    });
    const { counterexample } = await check(nodes, { set: { preemptions: 0 } });
    expect(counterexample?.text).toContain('answers no keep-alive');
  });
});

test.each([
  ['timeout=65', 63],
  ['timeout=5', 3],
  ['max=9, timeout=3600', 600],
  ['timeout=2', 0],
  ['max=9', 4],
])('with the hint %s, fetch closes an unused connection after %i s', async (hint, seconds) => {
  let lifetime = Number.NaN;
  const tasks = {
    server() {
      const start = Date.now();
      const measure = () => {
        lifetime = (Date.now() - start) / 1000;
      };
      http
        .createServer({ keepAliveTimeout: 0 }, (request, response) => {
          request.socket.on('close', measure);
          response.setHeader('keep-alive', hint).end();
        })
        .listen(PORT);
    },
    client: () => ({
      async load() {
        await (await fetch(`http://${SERVER}:${PORT}`)).text();
        await sleep(700_000);
      },
    }),
  };
  await execute(tasks);
  expect(lifetime).toBe(seconds);
});

test('fetch sends a later request on the connection that the server has kept', async () => {
  let connections = 0;
  const get = async () => (await fetch(`http://${SERVER}:${PORT}`)).text();
  const tasks = {
    server() {
      connections = 0;
      http
        .createServer({ keepAliveTimeout: 65_000 }, (_, response) => response.end('x'))
        .on('connection', () => connections++)
        .listen(PORT);
    },
    client: () => ({
      twice: () =>
        get()
          .then(() => sleep(8000))
          .then(get),
    }),
  };
  await execute(tasks);
  expect(connections).toBe(1);
});
