// Each bug is found by default, its fix holds, and the same failure happens on loopback sockets, behind a proxy that does what the trace says.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import * as programs from './programs.ts';
import { checkNodes, ignore, listening, outcomesOf, PORT, SERVER, sleep } from './support.ts';

const host = '127.0.0.1';

/** Gets each connection to the proxy, and its connection to the server. */
type Relay = (client: net.Socket, server: net.Socket, index: number) => unknown;

const forward: Relay = (client, server) => client.pipe(server).pipe(client);

/** Collects the client's bytes, and passes them on in pieces that begin at these positions. */
const recut =
  (total: number, ...starts: readonly number[]): Relay =>
  async (client, server) => {
    while (client.readableLength < total) await sleep(5 + Number(client.read(0)));
    const bytes: Buffer = client.read();
    for (const [index, start] of starts.entries()) {
      server.write(bytes.subarray(start, starts[index + 1]));
      await sleep(50);
    }
  };

interface Case {
  readonly program: programs.Program;
  readonly faults?: { readonly disconnect: number };
  readonly right: string;
  readonly wrong: string;
  /** A line of the trace. */
  readonly step: RegExp;
  readonly relay: Relay;
}

const CASES: Readonly<Record<string, Case>> = {
  'a write that is split inside a character': {
    program: programs.splitCharacter,
    right: 'é',
    wrong: '\uFFFD\uFFFD',
    step: /receives ‹é⏎› from client: one byte at a time/,
    relay: recut(3, 0, 1, 2),
  },
  'two writes that merge': {
    program: programs.mergedWrites,
    right: 'a|b',
    wrong: 'a\nb',
    step: /receives ‹a⏎› from client: in one read with the next message/,
    relay: recut(4, 0),
  },
  'a read that ends inside the next write': {
    program: programs.droppedRest,
    right: 'one|two',
    wrong: 'one|o',
    step: /receives ‹two⏎› from client.*: in two reads/,
    relay: recut(8, 0, 6),
  },
  'a break inside a write': {
    program: programs.tornLine,
    faults: { disconnect: 1 },
    right: 'valid',
    wrong: 'stored 100',
    step: /only 3 of its 6 bytes arrive/,
    relay: (client, server) =>
      client.once('data', (bytes) =>
        server.write(bytes.subarray(0, 3), () => setTimeout(() => server.resetAndDestroy(), 50)),
      ),
  },
  'a lost response': {
    program: programs.retriedPayment,
    faults: { disconnect: 1 },
    right: '1 charged',
    wrong: '2 charged',
    step: /breaks:\s+loses HTTP 200 ‹1› to client/,
    relay(client, server, index) {
      if (index > 0) return forward(client, server, index);
      return client.pipe(server).once('data', () => client.resetAndDestroy());
    },
  },
  'a silent break': {
    program: programs.silentListener,
    faults: { disconnect: 1 },
    right: 'price 2',
    wrong: 'price 1',
    step: /breaks: client is not told/,
    relay: (client, server) =>
      server.once('data', (bytes) => client.write(bytes, () => server.resetAndDestroy())),
  },
};

describe.each(Object.entries(CASES))('%s', (_, { program, faults, right, wrong, step, relay }) => {
  async function inMemory(isFixed: boolean) {
    let instance = program(isFixed);
    const tasks = {
      server() {
        instance = program(isFixed);
        instance.server().listen(PORT);
      },
      client: () => ({ act: instance.client(PORT) }),
    };
    const checked = await checkNodes(tasks, () => instance.outcome() === right, faults);
    return { ...checked, last: instance.outcome() };
  }

  async function onLoopback(through: Relay, expected: string): Promise<void> {
    const instance = program(false);
    const server = instance.server().listen(0, host);
    const port = await listening(server);
    const sockets: net.Socket[] = [];
    const proxy = net.createServer({ noDelay: true }, (client) => {
      const upstream = net.connect({ port, host, noDelay: true });
      const count = sockets.push(client.on('error', ignore), upstream.on('error', ignore));
      through(client, upstream, count / 2 - 1);
    });
    // A later check in this process would take the events of a remaining socket for those of its tasks.
    onTestFinished(async () => {
      instance.stop?.();
      for (const socket of sockets) socket.destroy();
      for (const listener of [server, proxy]) listener.close();
      await sleep(50);
    });
    const request = instance.client(await listening(proxy.listen(0, host)));
    await sleep(100);
    await request();
    await expect.poll(instance.outcome, { timeout: 5000 }).toBe(expected);
    await sleep(150);
    expect(instance.outcome()).toBe(expected);
  }

  test('is found', async () => {
    const { verdict, counterexample, last } = await inMemory(false);
    expect({ verdict, last }).toEqual({ verdict: 'VIOLATED', last: wrong });
    expect(counterexample?.text).toMatch(step);
  });

  test('does no harm after the fix', async () => {
    const { verdict, counterexample } = await inMemory(true);
    expect(counterexample?.text ?? verdict).toBe('HOLDS');
  });

  test('happens on real sockets', { retry: 2 }, () => onLoopback(relay, wrong));
});

describe('a crash loses a write that has been confirmed to the user', () => {
  test('is found', async () => {
    const seen = { isAnswered: false, copy: '' };
    const store = (socket: net.Socket) =>
      socket.on('error', ignore).on('data', (bytes) => {
        seen.copy += bytes;
      });
    const tasks = {
      server() {
        Object.assign(seen, { isAnswered: false, copy: '' });
        net.createServer(store).listen(PORT);
      },
      primary() {
        const socket = net.connect(PORT, SERVER).on('error', ignore);
        const confirm = () => Object.assign(seen, { isAnswered: true });
        return { put: () => void socket.write('x', confirm) };
      },
    };
    const outcomes = await outcomesOf(tasks, () => `${seen.isAnswered} "${seen.copy}"`, {
      crash: 1,
    });
    expect(outcomes).toContain('true ""');
  });

  // A killed process that has unread data resets the connection, which discards what its buffer still holds.
  test.runIf(process.platform === 'linux')('happens on real sockets', async () => {
    const SIZE = 500_000;
    const server = net.createServer({ pauseOnConnect: true }).listen(0, host);
    onTestFinished(() => void server.close());
    const script = `const socket = require('net').connect(${await listening(server)}, '${host}').pause(); socket.write(Buffer.alloc(${SIZE}), () => console.log('confirmed')); setInterval(() => {}, 1000)`;
    const child = spawn(process.execPath, ['-e', script]);
    onTestFinished(() => void child.kill('SIGKILL'));
    const [[socket]] = await Promise.all([once(server, 'connection'), once(child.stdout, 'data')]);
    await new Promise((done) => socket.on('error', ignore).write('unread', done));
    child.kill('SIGKILL');
    await once(child, 'exit');
    let received = 0;
    socket.on('data', ({ length }: Buffer) => {
      received += length;
    });
    await new Promise((done) => socket.resume().on('close', done));
    expect(received).toBeLessThan(SIZE);
  });
});
