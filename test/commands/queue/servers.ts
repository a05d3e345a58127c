import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Queue } from 'bullmq';
import { PREFIX, QUEUE } from '../../../checker/commands/queue/job.ts';

/** Why these tests are skipped; undefined if they are not. */
export const missing: string | undefined =
  spawnSync('redis-server', ['--version']).status === 0
    ? undefined
    : 'there is no redis-server here: apt-get install redis-server';

const HOLDS = 'checker/commands/cli/holds.mjs';

const children = new Set<ChildProcess>();
const folders = new Set<string>();

/** Ends all servers and workers. Each test file with some calls it in `afterAll`. */
export async function endServers(): Promise<void> {
  const running = [...children].filter(
    ({ exitCode, signalCode }) => (exitCode ?? signalCode) === null,
  );
  await Promise.all(running.map(killed));
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
}

/** Starts a program, and waits until it has printed a text. */
async function running(
  command: string,
  args: readonly string[],
  text: string,
): Promise<ChildProcess> {
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  children.add(child);
  let said = '';
  await new Promise<void>((ready, fail) => {
    const read = (data: Buffer) => {
      said += data;
      if (said.includes(text)) ready();
    };
    child.stdout.on('data', read);
    child.stderr.on('data', read);
    child.on('close', () => fail(new Error(`${command} has ended: ${said}`)));
  });
  return child;
}

/** Kills a program that is still running. */
export async function killed(child: ChildProcess): Promise<void> {
  if (!child.kill('SIGKILL')) throw new Error('the program had already ended');
  await once(child, 'close');
  children.delete(child);
}

/** The rights that messages of Holds name, and a password with a sign that URLs reserve. */
const USER = ['holds', 'on', '>p@w', `~${PREFIX}:*`, '+@all', '-@dangerous', '+info'];

/** A Redis server on the loopback address that keeps its data when it is killed. */
export interface RedisServer {
  /** With a user who has only the rights that Holds needs. */
  readonly url: string;
  readonly port: number;
  /** Runs a command with all rights, and returns its output. */
  command(...words: readonly string[]): string;
  kill(): Promise<void>;
  /** Starts it again. */
  start(): Promise<void>;
  restart(): Promise<void>;
}

/** @param more options for the server */
export async function redisServer(
  more: Readonly<Record<string, string | number>> = {},
): Promise<RedisServer> {
  const folder = mkdtempSync(join(tmpdir(), 'holds-redis-'));
  folders.add(folder);
  const port = await freePort();
  const options = { bind: '127.0.0.1', port, dir: folder, appendonly: 'yes', ...more };
  const start = () =>
    running(
      'redis-server',
      [
        ...Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]),
        ...['--user', ...USER],
      ],
      'Ready to accept connections',
    );
  let server = await start();
  const kill = () => killed(server);
  const startAgain = async () => {
    server = await start();
  };
  return {
    url: `redis://holds:p%40w@127.0.0.1:${port}`,
    port,
    command: (...words) =>
      execFileSync('redis-cli', ['-p', `${port}`, ...words], { encoding: 'utf8' }),
    kill,
    start: startAgain,
    async restart() {
      await kill();
      await startAgain();
    },
  };
}

/** The number of waiting jobs, and for each active job the number of workers that have begun it. */
export async function jobsIn(url: string) {
  // It leaves the settings of the queue as they are.
  const queue = new Queue(QUEUE, { connection: { url }, prefix: PREFIX, skipMetasUpdate: true });
  const waiting = await queue.getWaitingCount();
  const active = await queue.getActive();
  await queue.close();
  return { waiting, begun: active.map(({ attemptsStarted }) => attemptsStarted) };
}

/** Waits until a condition is true. The test has a time limit. */
export async function until(isSo: () => Promise<boolean>): Promise<void> {
  while (!(await isSo())) await setTimeout(50);
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/** Begins a check. */
export function begun(args: readonly string[]): ChildProcess {
  const child = spawn(process.execPath, [resolve(HOLDS), 'check', ...args], { stdio: 'ignore' });
  children.add(child);
  return child;
}

/** Starts a worker that runs one search at a time. @param args more arguments */
export const worker = (url: string, ...args: readonly string[]): Promise<ChildProcess> =>
  running(
    process.execPath,
    [resolve(HOLDS), 'worker', '--queue', url, '--searches', '1', ...args],
    'Running searches from',
  );
