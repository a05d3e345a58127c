// The PostgreSQL and Redis servers that tests start for themselves.
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { PREFIX } from '../../checker/commands/queue/job.ts';
import { missingProgram } from './missing-program.ts';

/** Debian has the programs of the server in a folder for each version, which is not on the path. */
const VERSIONS = '/usr/lib/postgresql';

/** The first server on the path, or else the newest such version. `.ci/run` looks in the same places. */
const serverProgram = [
  ...(process.env['PATH'] ?? '').split(delimiter),
  ...(existsSync(VERSIONS) ? readdirSync(VERSIONS) : [])
    .sort((one, other) => Number(other) - Number(one))
    .map((version) => join(VERSIONS, version, 'bin')),
]
  .map((folder) => join(folder, 'postgres'))
  .find((path) => existsSync(path));

const folderOfPrograms = serverProgram && dirname(realpathSync(serverProgram));

/** The path of a program that comes with the server, such as `pg_dump`. Debian's wrappers on the path take longer than the programs. */
export const postgresProgram = (name: string): string => join(folderOfPrograms ?? '', name);

const release = spawnSync(postgresProgram('postgres'), ['--version'], { encoding: 'utf8' });

/** The major version of the server. To test another one, put the folder of its programs first on the path. */
export const postgresVersion = Number(/\d+/.exec(release.stdout)?.[0]);

/** Why tests with PostgreSQL are skipped; undefined if they are not. */
export const missingPostgres: string | undefined =
  release.status === 0
    ? undefined
    : missingProgram('there is no PostgreSQL server here: apt-get install postgresql');

/** PostgreSQL refuses to run as root. Its package has a user for it. */
const user = (): { readonly uid?: number; readonly gid?: number } => {
  if (process.getuid?.() !== 0) return {};
  const idOf = (flag: string) =>
    Number(execFileSync('id', [flag, 'postgres'], { encoding: 'utf8' }));
  return { uid: idOf('-u'), gid: idOf('-g') };
};

/**
 * Creates an empty cluster in the folder `data` of `cwd`. Tests change roles and restart their servers, so they cannot share one. They share
 * the result of `initdb`, which takes ten times as long as a copy.
 */
function createCluster(cwd: string): void {
  const locale = Object.entries(process.env).filter(([name]) => /^(LANG$|LC_|TZ$)/.test(name));
  const inputs = JSON.stringify([folderOfPrograms, release.stdout, user(), locale]);
  const digest = createHash('sha256').update(inputs).digest('hex').slice(0, 12);
  const template = resolve(import.meta.dirname, '../../node_modules/.cache', `postgres-${digest}`);
  const copy = (from: string, to: string) => execFileSync('cp', ['-Rp', join(from, 'data'), to]);
  if (existsSync(template)) return void copy(template, cwd);
  const options = ['-D', 'data', '-U', 'postgres', '-A', 'trust', '--no-sync'];
  execFileSync(postgresProgram('initdb'), options, { ...user(), cwd, stdio: 'pipe' });
  const draft = `${template}-${process.pid}`;
  mkdirSync(draft, { recursive: true });
  copy(cwd, draft);
  try {
    renameSync(draft, template);
  } catch {
    // Another test file has finished first.
    rmSync(draft, { recursive: true });
  }
}

/** A PostgreSQL server that only listens on a socket in a temporary folder. */
export interface Postgres {
  /** The folder of the socket. */
  readonly host: string;
  /** Ends the server as a crash does, and starts it again after some milliseconds. */
  restart(away: number): Promise<void>;
  stop(): Promise<void>;
}

/** @param more settings such as `deadlock_timeout=20ms` */
export async function postgres(...more: readonly string[]): Promise<Postgres> {
  const folder = mkdtempSync(join(tmpdir(), 'holds-postgres-'));
  const { uid, gid } = user();
  if (uid !== undefined && gid !== undefined) chownSync(folder, uid, gid);
  createCluster(folder);
  const settings = [
    ...['listen_addresses=', `unix_socket_directories=${folder}`, 'max_connections=50'],
    // Nothing here must survive a crash of the machine.
    'fsync=off',
    // Conflicts are no news.
    'log_min_messages=log',
    ...more,
  ];
  const started = async () => {
    const words = ['-D', join(folder, 'data'), ...settings.flatMap((one) => ['-c', one])];
    const server = spawn(postgresProgram('postgres'), words, {
      ...user(),
      cwd: folder,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    await ready(server);
    return server;
  };
  let server = await started();
  const ended = async (signal: NodeJS.Signals) => {
    server.kill(signal);
    await once(server, 'close');
  };
  return {
    host: folder,
    async restart(away) {
      await ended('SIGQUIT');
      await setTimeout(away);
      server = await started();
    },
    async stop() {
      // Waits for connections that are being closed.
      await ended('SIGTERM');
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

const ready = (server: ChildProcess): Promise<void> =>
  new Promise((resolve, reject) => {
    let said = '';
    server.stderr?.on('data', (data) => {
      said += data;
      if (said.includes('ready to accept connections')) resolve();
    });
    server.on('close', () => reject(new Error(`PostgreSQL has ended: ${said}`)));
  });

/** Why tests with Redis are skipped; undefined if they are not. */
export const missingRedis: string | undefined =
  spawnSync('redis-server', ['--version']).status === 0
    ? undefined
    : missingProgram('there is no redis-server here: apt-get install redis-server');

/** The processes that `endServers` ends. */
export const children = new Set<ChildProcess>();
const folders = new Set<string>();

/** Ends all Redis servers and workers. Each test file with some calls it in `afterAll`. */
export async function endServers(): Promise<void> {
  const running = [...children].filter(
    ({ exitCode, signalCode }) => (exitCode ?? signalCode) === null,
  );
  await Promise.all(running.map(killed));
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
}

/** Starts a program, and waits until its output contains the given string. */
export async function running(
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
  /** Marks a database as meant for tests, which `redis(url)` requires, and returns its URL for a user with all rights. */
  markForTests(database?: number): string;
  /** Suspends the server, whose connections stay open. Returns a function that resumes it. */
  pause(): () => void;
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
  const command = (...words: readonly string[]) =>
    execFileSync('redis-cli', ['-p', `${port}`, ...words], { encoding: 'utf8' });
  return {
    url: `redis://holds:p%40w@127.0.0.1:${port}`,
    port,
    command,
    markForTests(database = 0) {
      command('-n', `${database}`, 'SET', 'holds:test', '1');
      return `redis://127.0.0.1:${port}/${database}`;
    },
    pause() {
      server.kill('SIGSTOP');
      return () => server.kill('SIGCONT');
    },
    kill,
    start: startAgain,
    async restart() {
      await kill();
      await startAgain();
    },
  };
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  return typeof address === 'object' && address !== null ? address.port : 0;
}
