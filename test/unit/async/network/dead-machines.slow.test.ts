// A crash that leaves the machine off, and the timeouts with which the operating system gives a silent peer up.
import http from 'node:http';
import net from 'node:net';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { ignore, PORT, SERVER, sleep } from './support.ts';

type Settings = Readonly<Record<string, number>>;

const echo = () =>
  void net.createServer((socket) => socket.on('error', ignore).pipe(socket)).listen(PORT);

const dial = () => net.connect(PORT, SERVER).on('error', ignore).resume();

type Node = () => unknown;

/** A client of a server that alone may crash. */
function clientSpec(server: Node, client: Node, holds: () => boolean) {
  const model = inEveryOrder({ name: 'nodes', network: true, tasks: { server, client } });
  const properties = [atEnd('it is right', holds)];
  return spec(model, { about: 'a client', crashing: ['server'], properties });
}

const checkClient = (server: Node, client: Node, holds: () => boolean, set: Settings) =>
  check(clientSpec(server, client, holds), { set: { preemptions: 0, ...set } });

/** The errors that the socket of a request gets in any execution, each with its time in seconds. */
async function errorsOf(client: () => () => net.Socket, set: Settings): Promise<readonly string[]> {
  const errors = new Set<string>();
  const node = () => {
    const request = client();
    return {
      ask() {
        const start = Date.now();
        request().on('error', ({ code }: NodeJS.ErrnoException) =>
          errors.add(`${code} ${Math.round((Date.now() - start) / 1000)}`),
        );
      },
    };
  };
  expect((await checkClient(echo, node, () => true, set)).verdict).toBe('HOLDS');
  return [...errors].toSorted();
}

function writing(keepAlive = 0) {
  const socket = dial().setKeepAlive(keepAlive > 0, keepAlive);
  return () => {
    socket.write('x');
    return socket;
  };
}

describe.each([{ crash: 1 }, { partition: 1 }])('with %j', (fault) => {
  const timeoutsOf = async (client: () => () => net.Socket) =>
    (await errorsOf(client, fault)).filter((error) => error.startsWith('ETIMEDOUT'));

  test('a dial fails after 127 s', async () => {
    expect(await timeoutsOf(() => dial)).toEqual(['ETIMEDOUT 127']);
  });

  test('a write fails after 940 s', async () => {
    expect(await timeoutsOf(writing)).toEqual(['ETIMEDOUT 940']);
  });

  test('a write suspends the keep-alive, which otherwise fails 10 s after its delay', async () => {
    expect(await timeoutsOf(() => writing(5000))).toEqual(['ETIMEDOUT 15', 'ETIMEDOUT 940']);
  });
});

test('a restart resets a write that waits', async () => {
  expect(await errorsOf(writing, { crash: 1, restart: 1 })).toContain('ECONNRESET 470');
});

test('with settle, the end does not wait for a timeout', async () => {
  expect(await errorsOf(() => dial, { crash: 1, settle: 60_000 })).not.toContain('ETIMEDOUT 127');
});

test('the end does not wait for a node that dials again forever', async () => {
  const again = (): net.Socket => dial().on('close', () => setTimeout(again, 5000));
  expect(await errorsOf(() => again, { crash: 1 })).toContain('ETIMEDOUT 127');
});

test('a client dies of the ETIMEDOUT that it does not expect', async () => {
  const rethrow = (error: NodeJS.ErrnoException) => {
    if (error.code === 'ETIMEDOUT') throw error;
  };
  const client = () => ({ ask: () => void dial().on('error', rethrow) });
  const { out } = await run(
    ['check', 'nodes', '--set', 'crash=1,preemptions=0'],
    [clientSpec(echo, client, () => true)],
  );
  const text = out.replace(/\s+/g, ' ');
  expect(text).toContain('gets ETIMEDOUT, as server has not answered its dial for 2.1 min');
  expect(text).toContain('client dies of an uncaught Error: connect ETIMEDOUT');
  expect(text).toMatch(/needs the dead machine of step \d.*silentBreaks: false/);
});

test('a node that crashing leaves out never crashes', async () => {
  let starts = 0;
  const client = () => {
    starts++;
    return { ask: () => void dial() };
  };
  const world = () => {
    starts = 0;
    return {};
  };
  const model = inEveryOrder({
    name: 'nodes',
    network: true,
    world,
    tasks: { server: echo, client },
  });
  const definition = {
    about: 'a client',
    faults: { crash: 1, restart: 1 },
    properties: [atEnd('it starts once', () => starts === 1)],
  };
  const set = { preemptions: 0 };
  const restricted = spec(model, { ...definition, crashing: ['server'] });
  expect((await check(restricted, { set })).verdict).toBe('HOLDS');
  expect((await check(spec(model, definition), { set })).verdict).toBe('VIOLATED');
});

test('a machine may reboot before its peer has given the old connection up', async () => {
  const seen = { isOnline: false, logins: 0 };
  const track = (socket: net.Socket) => {
    Object.assign(seen, { isOnline: true, logins: seen.logins + 1 });
    socket.setTimeout(8000, () => socket.destroy()).on('error', ignore);
    socket.resume().on('close', () => Object.assign(seen, { isOnline: false }));
  };
  // The node that crashes is the one that dials.
  const device = () => {
    const socket = net.connect(PORT, 'client.invalid').on('error', ignore);
    setInterval(() => socket.write('.'), 3000);
  };
  const presence = () => {
    Object.assign(seen, { isOnline: false, logins: 0 });
    net.createServer(track).listen(PORT);
    return { look: ignore };
  };
  const isRight = () => seen.logins !== 2 || seen.isOnline;
  const { counterexample } = await checkClient(device, presence, isRight, { crash: 1, restart: 1 });
  expect(counterexample?.text).toMatch(/crashes: client is not told\n.*restarts/);
});

describe('an ordinary client that tries three times', () => {
  const web = () => void http.createServer((_, response) => response.end('1')).listen(PORT);
  const overTcp = (prepare: (socket: net.Socket) => unknown) => () =>
    new Promise((resolve, reject) => {
      const socket = dial().on('data', resolve).on('close', reject);
      prepare(socket);
      socket.write('?');
    });

  test.each<[string, string, () => void, () => Promise<unknown>]>([
    ['fetch', 'HOLDS', web, async () => (await fetch(`http://${SERVER}:${PORT}`)).text()],
    ['a keep-alive', 'HOLDS', echo, overTcp((socket) => socket.setKeepAlive(true, 5000))],
    [
      'a timeout',
      'HOLDS',
      echo,
      overTcp((socket) => socket.setTimeout(3000, () => socket.destroy())),
    ],
    ['neither', 'VIOLATED', echo, overTcp(ignore)],
  ])('with %s: %s', async (_, verdict, server, attempt) => {
    async function ask(left = 3): Promise<unknown> {
      return left > 0 && attempt().catch(() => sleep(1000).then(() => ask(left - 1)));
    }
    const client = () => ({ ask: () => ask() });
    expect((await checkClient(server, client, () => true, { crash: 1 })).verdict).toBe(verdict);
  });
});
