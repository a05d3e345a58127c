import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { connect } from '../../../../checker/commands/queue/connection.ts';
import { QUEUE, SEARCH_JOB } from '../../../../checker/commands/queue/job.ts';
import { redirectTarget } from '../../../../checker/commands/queue/probe-server.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import {
  endServers,
  missingRedis,
  type RedisServer,
  redisServer,
} from '../../../support/servers.ts';
import { run } from '../cli/fake-io.ts';
import { started } from '../cli/started.ts';

/** The lines that a user sees when a command connects, without the address; empty if all is well. */
async function said(url: string): Promise<string> {
  const lines: string[] = [];
  try {
    const { redis } = await connect(url, (line) => lines.push(line));
    redis.disconnect();
  } catch (error) {
    lines.push(error instanceof Error ? error.message : String(error));
  }
  return lines.join('\n').replace(/(?<=The queue at )\S+/, 'URL');
}

test('a server that is not Redis is named so', async () => {
  const server = createServer((socket) => {
    socket.on('error', () => {}).on('data', () => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  expect(await said(`redis://127.0.0.1:${port}`)).toMatchInlineSnapshot(
    `"The queue at URL cannot be used: Unknown RESP type 72 "H". The server does not speak the Redis protocol."`,
  );
  server.close();
});

test('a server that is too old for BullMQ is rejected', async () => {
  const info = 'redis_version:4.0.14\r\nmaxmemory:0\r\n';
  const replies: Record<string, string> = {
    hello: "-ERR unknown command 'HELLO'",
    info: `$${info.length}\r\n${info}`,
  };
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .on('data', (bytes) => {
        for (const [, command = ''] of String(bytes).matchAll(/\*\d+\r\n\$\d+\r\n(\w+)/g))
          socket.write(`${replies[command.toLowerCase()] ?? '+OK'}\r\n`);
      }),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  expect(await said(`redis://127.0.0.1:${Object(server.address()).port}`)).toBe(
    'The queue at URL cannot be used: it runs Redis 4.0.14. Upgrade it to 5.0 or later.',
  );
});

test.each([
  ['10.0.0.2:6380', 'redis://me:pw@10.0.0.2:6380'],
  [':6380', 'redis://me:pw@one:6380'],
  ['2001:db8::1:6380', 'redis://me:pw@[2001:db8::1]:6380'],
])('a cluster names another server: %s', (owner, url) => {
  expect(redirectTarget(new URL('redis://me:pw@one:6379'), `MOVED 5 ${owner}`)?.href).toBe(url);
});

test.skipIf(missingRedis)('--queue is rejected for a spec that is re-executed', async () => {
  const redis = await redisServer();
  onTestFinished(redis.kill);
  const model = inEveryOrder({
    name: 'live',
    world: () => ({ store: { get: async () => 1 } }),
    tasks: { ann: ({ store }) => store.get() },
  });
  const specs = [spec(model, { about: 'a live fake', properties: [atEnd('ends', () => true)] })];
  expect(await run(['check', 'live', '--queue', redis.url], specs)).toMatchObject({
    code: 2,
    err: expect.stringMatching(/--queue .*real servers or live fakes/),
  });
});

describe.skipIf(missingRedis)('a server that answers PING', { timeout: 120_000 }, () => {
  afterAll(endServers);

  let redis: RedisServer;
  beforeAll(async () => {
    redis = await redisServer();
  });

  test('may give no rights', async () => {
    redis.command('ACL', 'SETUSER', 'guest', 'on', '>pw', '~*', '+@all', '-info');
    expect(await said(`redis://guest:pw@127.0.0.1:${redis.port}`)).toMatchInlineSnapshot(
      `"The queue at URL cannot be used: NOPERM this user has no permissions to run the 'info' command. Grant the Redis user more permissions: ACL SETUSER name ~{holds}:* +@all -@dangerous +info"`,
    );
    expect(await said(redis.url)).toBe('');
  });

  test('may have no memory left, or drop keys then', async () => {
    redis.command('CONFIG', 'SET', 'maxmemory', '1');
    expect(await said(redis.url)).toMatchInlineSnapshot(
      `"The queue at URL cannot be used: OOM command not allowed when used memory > 'maxmemory'. The server is out of memory. Raise its maxmemory."`,
    );
    redis.command('CONFIG', 'SET', 'maxmemory', '1gb', 'maxmemory-policy', 'allkeys-lru');
    expect(await said(redis.url)).toMatchInlineSnapshot(
      `"The queue at URL may lose searches when Redis runs out of memory. Change its maxmemory-policy from allkeys-lru to noeviction."`,
    );
    redis.command('CONFIG', 'SET', 'maxmemory', '0', 'maxmemory-policy', 'noeviction');
    expect(await said(redis.url)).toBe('');
  });

  test('may be a replica: command and worker end with one line', async () => {
    const replica = await redisServer();
    replica.command('REPLICAOF', '127.0.0.1', `${redis.port}`);
    const line = await said(replica.url);
    expect(line).toMatchInlineSnapshot(
      `"The queue at URL cannot be used: READONLY You can't write against a read only replica. The server is a replica. Use the URL of its primary."`,
    );
    for (const [args, script] of [
      [['test/unit/commands/queue/slow.ts'], 'check'],
      [[], 'worker'],
    ] as const) {
      const { code, err } = await started([...args, '--queue', replica.url], script);
      expect([code, err.replace(/redis:\S+/, 'URL')]).toEqual([2, `${line}\n`]);
    }
  });

  test('may reject commands later: workers wait between their attempts', async () => {
    const { bullmq, redis: connection, options } = await connect(redis.url, () => {});
    const queue = new bullmq.Queue(QUEUE, options);
    await queue.add(SEARCH_JOB, {});
    redis.command('CONFIG', 'SET', 'maxmemory', '1');
    const one = new bullmq.Worker(QUEUE, async () => {}, options);
    let errors = 0;
    one.on('error', () => errors++);
    await setTimeout(2000);
    expect(errors).toBeLessThan(20);
    redis.command('CONFIG', 'SET', 'maxmemory', '0');
    await once(one, 'completed');
    await one.close();
    await queue.close();
    connection.disconnect();
  });
});
