// The outcomes of a real ioredis client that is killed or loses its connection must be among those of `FakeRedis`. A proxy plays the
// network, and every step waits for an event, so the outcomes do not depend on the speed of the machine.
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { FakeRedis, inEveryOrder, invariant, redis, spec } from '../../../checker/index.ts';
import {
  endServers,
  freePort,
  killed,
  missingRedis,
  type RedisServer,
  redisServer,
  running,
} from '../../support/servers.ts';
import { outcomesOf } from '../../unit/async/fakes/outcomes.ts';

const HOST = '127.0.0.1';

/** A request that the proxy has read from a client, and has not passed on. */
interface HeldRequest {
  /** Passes it to the server, and waits for the replies to its commands, which the client never receives. */
  deliver(): Promise<void>;
  reset(): void;
}

/** Starts a proxy that holds back the first `count` INCR commands, and passes on everything else. */
async function proxyTo(serverPort: number, count: number) {
  const sockets: Socket[] = [];
  const port = await freePort();
  let isFirst = true;
  let onHeld: (request: HeldRequest) => void;
  const held = new Promise<HeldRequest>((resolve) => {
    onHeld = resolve;
  });
  const proxy = createServer((client) => {
    const server = connect(serverPort, HOST);
    for (const socket of [client, server]) sockets.push(socket.on('error', () => {}));
    if (!isFirst) return void client.pipe(server).pipe(client);
    isFirst = false;
    let [request, replies] = ['', ''];
    server.on('data', (data) => {
      if (request === '') client.write(data);
      else replies += data;
    });
    const deliver = async () => {
      server.write(request);
      while (replies.split('\r\n').length <= count) await once(server, 'data');
    };
    client.on('data', (data) => {
      if (request === '' && !data.includes('incr')) return void server.write(data);
      request += data;
      if (request.split('incr').length > count && request.endsWith('\r\nn\r\n'))
        onHeld({ deliver, reset: () => client.resetAndDestroy() });
    });
  });
  await once(proxy.listen(port, HOST), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    proxy.close();
  });
  return { port, held };
}

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 });

let server: RedisServer;
beforeAll(async () => {
  if (!missingRedis) server = await redisServer();
});
afterAll(endServers);

/** A client with the default options, except that a slow machine cannot make it time out. */
function clientOf(port: number): Redis {
  const client = new Redis({ host: HOST, port, connectTimeout: 0 }).on('error', () => {});
  onTestFinished(() => client.disconnect());
  return client;
}

const counter = () => server.command('get', 'n').trim();
const fakeCounter = ({ texts }: FakeRedis) => texts['n'];

describe.skipIf(missingRedis)('a real Redis client', () => {
  test('is killed with a write in flight, which arrives never, before or after its restart', async () => {
    const initialise = async (client: Pick<FakeRedis, 'get' | 'incr'>) =>
      (await client.get('n')) === null ? client.incr('n') : 'found';
    const real: string[] = [];
    for (const arrival of ['never', 'before', 'after']) {
      server.command('del', 'n');
      const { port, held } = await proxyTo(server.port, 1);
      const script = `
        const redis = new (require('ioredis'))({ host: '${HOST}', port: ${port}, connectTimeout: 0 });
        console.log('started');
        (${initialise})(redis);`;
      const child = await running(process.execPath, ['-e', script], 'started');
      const write = await held;
      await killed(child);
      if (arrival === 'before') await write.deliver();
      const result = await initialise(clientOf(server.port));
      if (arrival === 'after') await write.deliver();
      real.push(`${result} ${counter()}`);
    }
    expect(real).toEqual(['1 1', 'found 1', '1 2']);
    const set = { crash: 1, restart: 1 };
    const fake = await outcomesOf(new FakeRedis(), [initialise], { set, describe: fakeCounter });
    expect(fake).toEqual(expect.arrayContaining(real));
  });

  test.each([
    [1, ['[1] 1', '[2] 2']],
    [2, ['[1,2] 2', '[3,4] 4']],
  ])('loses its connection, and repeats %i commands without an error', async (length, expected) => {
    const increment = (client: Pick<FakeRedis, 'incr'>) =>
      Promise.all(Array.from({ length }, () => client.incr('n')));
    const real: string[] = [];
    for (const hasArrived of [false, true]) {
      server.command('del', 'n');
      const { port, held } = await proxyTo(server.port, length);
      const results = increment(clientOf(port));
      const commands = await held;
      if (hasArrived) await commands.deliver();
      commands.reset();
      real.push(`${JSON.stringify(await results)} ${counter()}`);
    }
    expect(real).toEqual(expected);
    const set = { loss: 1 };
    const fake = await outcomesOf(new FakeRedis(), [increment], { set, describe: fakeCounter });
    expect(fake).toEqual(expect.arrayContaining(real));
  });
});

describe.skipIf(missingRedis)('a check with a real server', () => {
  test('tries late calls to a fake beside it', async () => {
    server.command('del', 'n');
    server.markForTests();
    const cache = redis(`redis://${HOST}:${server.port}`);
    const client = clientOf(server.port);
    await client.ping();
    class Mailer {
      sent = 0;
      async count() {
        return this.sent;
      }
      async send() {
        this.sent++;
      }
    }
    const model = inEveryOrder({
      name: 'mail',
      world: () => ({ cache, mailer: new Mailer() }),
      tasks: {
        worker: async ({ mailer }) => {
          await client.incr('n');
          if ((await mailer.count()) === 0) await mailer.send();
        },
      },
    });
    const mail = spec(model, {
      about: 'a worker sends a mail',
      faults: { crash: 1 },
      properties: [invariant('one mail', ({ mailer }) => mailer.sent <= 1)],
    });
    const { counterexample } = await check(mail, { set: { restart: 1 } });
    expect(counterexample?.text).toContain('mailer.send(), sent before the crash');
  });
});
