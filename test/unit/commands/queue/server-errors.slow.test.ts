import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { connect } from '../../../../checker/commands/queue/connection.ts';
import { PREFIX } from '../../../../checker/commands/queue/job.ts';
import { Submission } from '../../../../checker/commands/queue/submit.ts';
import { UsageError } from '../../../../checker/language/errors.ts';
import { endServers, missingRedis, redisServer } from '../../../support/servers.ts';
import { run } from '../cli/fake-io.ts';
import { slowSpec } from './slow.ts';

const ignore = () => {};

const check = (...options: readonly string[]) => run(['check', 'slow', ...options], [slowSpec]);

async function portOf(server: Server): Promise<number> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return Object(server.address()).port;
}

test.each(['secret%off', 'secret#1', 'secret/1', 'secret?1', '7/secret', '7#secret', '7?secret'])(
  'the unencoded password %s is rejected before any connection, and not shown',
  async (password) => {
    const port = await portOf(createServer((socket) => socket.destroy()));
    // If a part of the password were taken for a port, it would be that of this test's server.
    const url = `redis://127.0.0.1:${password.replace('7', `${port}`)}@127.0.0.1:${port}`;
    expect(await check('--queue', url)).toMatchObject({
      code: 2,
      err: '--queue expects a Redis URL: redis://HOST:6379, or rediss:// for TLS. Percent-encode the password: %25 for %, %23 for #, %2F for /, %3F for ?.\n',
    });
  },
);

test.each(['--qeue=URL', '--set=URL', 'URL'])(
  'the error for %s hides the password',
  async (words) => {
    const { code, err } = await check(...words.replace('URL', 'redis://:secret@host').split(' '));
    expect(code).toBe(2);
    expect(err).toContain('redis://***@host');
    expect(err).not.toContain('secret');
  },
);

test.each([
  ['localhost', ['localhost']],
  ['127.0.0.1', []],
])('rediss://%s sends the server names %j', async (host, expected) => {
  const names: string[] = [];
  const server = createTlsServer({
    SNICallback(name, done) {
      names.push(name);
      done(new Error('no certificate'));
    },
  });
  const { code, err } = await check('--queue', `rediss://${host}:${await portOf(server)}`);
  expect([code, err.trimEnd().split('\n').length, names]).toEqual([2, 1, expected]);
});

describe.skipIf(missingRedis)('a Redis server', () => {
  afterAll(endServers);

  const program = 'x'.repeat(5_000_000);
  const submit = (url: string, script = program) => Submission.connect(url, script, ignore, ignore);

  test('of 25 MB serves any number of edited programs', async () => {
    const redis = await redisServer({ maxmemory: '25mb', appendonly: 'no' });
    const programs = () => redis.command('KEYS', `${PREFIX}:program:*`).trim();
    for (const edit of '123456') {
      const submission = await submit(redis.url, program + edit);
      // That of a killed command expires.
      expect(Number(redis.command('TTL', programs()))).toBeLessThanOrEqual(30);
      await submission.close();
      expect(programs()).toBe('');
    }
  });

  test('that has no room for the program gives one line', async () => {
    const redis = await redisServer({ maxmemory: '4mb', appendonly: 'no' });
    const error = await submit(redis.url).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(UsageError);
    expect(String(error)).toMatch(/cannot be used: OOM .* Raise its maxmemory\.$/);
  });

  test('that rejects the clean-up does not fail the command', async () => {
    const redis = await redisServer();
    const submission = await submit(redis.url, '');
    redis.command('CONFIG', 'SET', 'min-replicas-to-write', '1');
    await expect(submission.close()).resolves.toBeUndefined();
  });

  test.each([
    ['/99', 'ERR DB index is out of range.'],
    ['?replyMapping=resp3&protocol=2', 'only supported with protocol 3.'],
  ])('is not used with the URL ending %s', async (ending, reason) => {
    const { code, err } = await check('--queue', (await redisServer()).url + ending);
    expect([code, err]).toEqual([2, expect.stringMatching(`^The queue at .*${reason}\n$`)]);
  });

  test('that repeats the password in an error does not get it printed', async () => {
    const server = createServer((socket) =>
      socket.on('error', ignore).on('data', () => {
        socket.end("-ERR unknown command 'auth', with args beginning with: 'secret'\r\n");
      }),
    );
    const url = `redis://:secret@127.0.0.1:${await portOf(server)}?protocol=2`;
    await expect(connect(url, ignore)).rejects.toThrow(/unknown command 'auth'\.$/);
  });
});
