/** Connects `check --queue` and `holds worker` to Redis. */

import { createRequire } from 'node:module';
import type { QueueOptions } from 'bullmq';
import type { Redis } from 'ioredis';
import { ignoringErrors, thrownMessage, UsageError } from '../../language/errors.ts';
import { managerOf } from '../../loading/package-commands.mjs';
import { PREFIX } from './job.ts';
import {
  describeQueueError,
  findUsableServer,
  isPersistentError,
  publicAddress,
  tlsOptions,
} from './probe-server.ts';

/** A connection to a Redis server, and the packages of the queue, which are loaded only when a queue is used. */
export interface QueueConnection {
  readonly bullmq: typeof import('bullmq');
  readonly redis: Redis;
  /** The URL of the server without the password, for messages. */
  readonly address: string;
  /** The options for BullMQ's queues and workers. */
  readonly options: QueueOptions;
  /** Explains in one line why the queue can no longer be used. */
  readonly describeError: (error: unknown) => string;
}

/** The number of attempts to restore a lost connection, one a second. */
const MAX_RETRIES = 120;

/** A server that is silent for this time is lost, in milliseconds. Commands that wait for a search take a third of it. */
const SOCKET_TIMEOUT = 30_000;

/**
 * Connects to the Redis server of a queue. The connection survives a restart of the server.
 * @param warn receives a line if the server may lose searches
 * @throws UsageError in one line if the packages are missing, or the server cannot be used
 */
export async function connect(url: string, warn: (line: string) => void): Promise<QueueConnection> {
  const parsed = parseRedisUrl(url);
  const { bullmq, ioredis } = loadPackages();
  const server = await findUsableServer(parsed, ioredis.Redis, warn);
  const redis = new ioredis.Redis(server.href, {
    ...tlsOptions(server),
    // BullMQ repeats commands for as long as it takes.
    maxRetriesPerRequest: null,
    retryStrategy: (times) => (times <= MAX_RETRIES ? 1000 : null),
    socketTimeout: SOCKET_TIMEOUT,
    // BullMQ retries a rejected command at once. This makes it wait for a new connection.
    reconnectOnError: isPersistentError,
  });
  // Commands fail with the same error.
  redis.on('error', () => {});
  return {
    bullmq,
    redis,
    address: publicAddress(server),
    // BullMQ would warn of the server once for each of its connections.
    options: { connection: redis, prefix: PREFIX, skipVersionCheck: true },
    describeError: (error) => describeQueueError(server, thrownMessage(error)),
  };
}

/** @throws UsageError if it is not a Redis URL */
function parseRedisUrl(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const isRedis = url !== undefined && ['redis:', 'rediss:'].includes(url.protocol);
  if (isRedis && url.host !== '' && hasEncodedPassword(url)) return url;
  const advice = text.includes('@')
    ? ' Percent-encode the password: %25 for %, %23 for #, %2F for /, %3F for ?.'
    : '';
  throw new UsageError(
    `--queue expects a Redis URL: redis://HOST:6379, or rediss:// for TLS.${advice}`,
  );
}

/** After a bare `/`, `?` or `#` in a password, its first part would count as the host's port, and messages would show it. */
const hasEncodedPassword = ({ username, password, pathname, searchParams, hash }: URL): boolean =>
  ![pathname, ...searchParams.keys(), hash].some((part) => part.includes('@')) &&
  ignoringErrors(() => decodeURIComponent(`${username}:${password}`)) !== undefined;

/** Loads the packages of the queue. @throws UsageError with the command that installs them */
function loadPackages() {
  const load = createRequire(import.meta.url);
  try {
    const bullmq: typeof import('bullmq') = load('bullmq');
    const ioredis: typeof import('ioredis') = load('ioredis');
    // Older versions lack these.
    if ('WaitingError' in bullmq && 'Redis' in ioredis) return { bullmq, ioredis };
  } catch {
    // They are not installed.
  }
  const { add } = managerOf(process.env['npm_config_user_agent']);
  throw new UsageError(
    `--queue requires recent versions of two optional packages. Install them with ${add} bullmq@latest ioredis@latest`,
  );
}
