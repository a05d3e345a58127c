// Two orders that real sockets have: an event between the end of a socket and its close, and a client that is connected before the
// server's handler has run. Each is shown on loopback sockets too.
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { checkNodes, ignore, listening, outcomesOf, PORT, sleep, specOf } from './support.ts';

const host = '127.0.0.1';

type Dial = () => net.Socket;

/** It returns what the client does once its first connections are idle. */
type Client = (dial: Dial, log: string[]) => () => unknown;

/** Tells all others of each text, arrival and departure. It forgets a member when that closes. */
function chat(log: string[]): net.Server {
  const members = new Set<net.Socket>();
  return net.createServer((socket) => {
    const tell = (text: string) => {
      for (const other of members) if (other !== socket) other.write(text);
    };
    members.add(socket.on('error', (error) => log.push(Object(error).code)));
    socket.on('data', (bytes) => tell(`${bytes}`)).on('end', () => tell('-'));
    socket.on('close', () => members.delete(socket));
    tell('+');
  });
}

function inMemory(client: Client, serve = chat) {
  let log: string[] = [];
  const dial = () => net.connect(PORT, host).on('error', ignore).resume();
  const tasks = {
    server() {
      log = [];
      serve(log).listen(PORT);
    },
    client: () => ({ act: client(dial, log) }),
  };
  return { tasks, logged: () => log.join() };
}

async function onLoopback(client: Client): Promise<string> {
  const log: string[] = [];
  const server = chat(log).listen(0, host);
  const port = await listening(server);
  const sockets: net.Socket[] = [];
  const dial = () => {
    const socket = net.connect(port, host).on('error', ignore).resume();
    sockets.push(socket);
    return socket;
  };
  onTestFinished(async () => {
    for (const socket of sockets) socket.destroy();
    await new Promise((done) => server.close(done));
    await sleep(20);
  });
  const act = client(dial, log);
  await sleep(100);
  await act();
  await expect.poll(() => log.length).toBeGreaterThan(0);
  await sleep(50);
  return log.join();
}

/** One member leaves, and the other one does something. */
const leaving =
  (act: (other: net.Socket, dial: Dial) => unknown): Client =>
  (dial) => {
    const [ann, bob] = [dial(), dial()];
    return () => {
      ann.destroy();
      act(bob, dial);
    };
  };

describe('between the end of a socket and its close', () => {
  const CASES = [
    ['data arrives', leaving((bob) => bob.write('x'))],
    ['another socket ends', leaving((bob) => bob.destroy())],
  ] as const;

  test.each([...CASES, ['a client connects', leaving((_, dial) => dial())] as const])(
    '%s, without a preemption',
    async (_, client) => {
      const { tasks, logged } = inMemory(client);
      expect(await outcomesOf(tasks, logged, { preemptions: 0 })).toEqual(['', 'EPIPE']);
    },
  );

  test.runIf(process.platform === 'linux').each(CASES)(
    '%s on real sockets',
    { retry: 2 },
    async (_, client) => expect(await onLoopback(client)).toBe('EPIPE'),
  );

  test('the data of a later timer arrives, if the end is delayed, and the trace shows that end', async () => {
    const { tasks, logged } = inMemory(leaving((bob) => setTimeout(() => bob.write('x'), 1000)));
    const { counterexample } = await checkNodes(tasks, () => logged() === '');
    expect(counterexample?.text).toMatch(
      /a delay of 1 s.*sees client end the connection.*in one turn with the next step.*receives ‹x›/s,
    );
  });

  test('a request that retries forever still counts as hanging', async () => {
    const retry: Client = (dial) => async () => {
      for (;;) {
        for (const socket of [dial(), dial()]) socket.end('x');
        await sleep(1_800_000);
      }
    };
    const { tasks } = inMemory(retry, () => net.createServer((socket) => socket.resume()));
    const { counterexample } = await checkNodes(tasks, () => true, {
      preemptions: 0,
      maxSteps: 30,
    });
    expect(counterexample?.text).toMatch(/client\.act waits forever/);
    expect(counterexample?.text).not.toContain('in one turn');
    expect(counterexample?.trace.steps.length).toBeLessThan(20);
  });
});

describe("before the server's handler has run", () => {
  const subscribing: Client = (dial, log) => {
    const publisher = dial();
    return async () => {
      const hear = (bytes: Buffer) => bytes.includes('x') && log.push('heard');
      const subscribers = [dial(), dial(), dial(), dial()].map((one) => one.on('data', hear));
      await Promise.all(subscribers.map((one) => once(one, 'connect')));
      publisher.write('x');
    };
  };

  test('a client is connected, and misses a message', async () => {
    const { tasks, logged } = inMemory(subscribing);
    const { counterexample } = await checkNodes(tasks, () => logged().split(',').length === 4);
    expect(counterexample?.text).toMatch(/has not accepted the connection from client yet/);
  });

  // libuv accepts only one connection in each turn.
  test.runIf(process.platform === 'linux')('so it is on real sockets', { retry: 2 }, async () => {
    expect((await onLoopback(subscribing)).split(',').length).toBeLessThan(4);
  });

  const greeting: Client = (dial, log) => () => {
    const socket = dial().on('error', (error) => log.push(Object(error).code));
    socket.on('connect', () => log.push('connected')).write('x');
  };

  test('its bytes wait for the handler, and a server that closes meanwhile resets it', async () => {
    const serve = (log: string[]) => {
      const server = net.createServer((socket) => socket.on('data', (x) => log.push(`${x}`)));
      setTimeout(() => server.close(), 60_000);
      return server;
    };
    const { tasks, logged } = inMemory(greeting, serve);
    const outcomes = await outcomesOf(tasks, logged, { settle: 100_000 });
    expect(outcomes.toSorted()).toEqual(['ECONNREFUSED', 'connected,ECONNRESET', 'connected,x']);
  });

  test('a paused server has completed the handshake', async () => {
    const serve = (log: string[]) => net.createServer(() => log.push('accepted'));
    const { tasks, logged } = inMemory(greeting, serve);
    const outcomes = await outcomesOf(tasks, logged, { pause: 1, preemptions: 0 });
    expect(outcomes).toEqual(['accepted,connected', 'connected,accepted']);
  });

  test('an HTTP server can be so late only if it listens for connections', async () => {
    const isLate = async (onConnection?: () => void) => {
      const serve = () => {
        const server = http.createServer();
        return onConnection ? server.on('connection', onConnection) : server;
      };
      const schedule = ['writes:apart', 'client.act', 'server:backlog:client-1'];
      const { counterexample } = await check(
        specOf(inMemory(greeting, serve).tasks, () => false),
        { schedule },
      );
      return counterexample?.trace.schedule?.includes('server:backlog:client-1');
    };
    expect([await isLate(), await isLate(ignore)]).toEqual([false, true]);
  });
});

test('a saved schedule takes the usual step at a point that it does not know', async () => {
  const order: string[] = [];
  const sender = (name: string) => () => {
    const socket = net.connect(PORT, host).on('error', () => order.push('reset'));
    return { send: () => void (order.push(name) && socket.write('x')) };
  };
  const tasks = {
    server: () => net.createServer((socket) => socket.on('error', ignore).resume()).listen(PORT),
    a: sender('a'),
    b: sender('b'),
    c: sender('c'),
  };
  // Either reset could be overtaken by an early request, but the schedule says nothing of those points.
  const schedule = ['writes:apart', 'b.send', 'server:disconnect:b-1', 'server:reset', 'c.send'];
  await check(
    specOf(tasks, () => true),
    { set: { disconnect: 1 }, schedule },
  );
  expect(order.slice(-4)).toEqual(['b', 'reset', 'c', 'a']);
});
