/** Probes a Redis server before a queue uses it, and turns its errors into messages with a remedy. */

import { isIP } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import type { Redis, RedisOptions } from 'ioredis';
import { thrownMessage, UsageError } from '../../language/errors.ts';
import { PREFIX } from './job.ts';

/** The time that a server may take to respond, in milliseconds. */
const PROBE_TIMEOUT = 10_000;

/** The oldest major version of Redis that BullMQ supports. */
const MIN_VERSION = 5;

/** The remedy for an error, by a pattern of its message. */
const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [/READONLY/, 'The server is a replica. Use the URL of its primary.'],
  [/OOM/, 'The server is out of memory. Raise its maxmemory.'],
  [
    /NOPERM/,
    `Grant the Redis user more permissions: ACL SETUSER name ~${PREFIX}:* +@all -@dangerous +info`,
  ],
  [
    /WRONGPASS|NOAUTH/,
    'Check the password, which must be percent-encoded in the URL: %40 for @, %2F for /.',
  ],
  [/RESP type/, 'The server does not speak the Redis protocol.'],
  [/certificate/, 'Set NODE_EXTRA_CA_CERTS to the certificate file of the signing authority.'],
  [
    /ECONNRESET|EPIPE|ETIMEDOUT|timed out/,
    'Check that the server is running, and that the URL starts with rediss:// if it expects TLS, or redis:// if not.',
  ],
];

/** The part of an error that a message omits. The arguments of a command that the server does not know may include the password. */
const NEEDLESS_ENDING = /(\n| script: | Please report this\.|, with args beginning with).*/s;

/** Whether a server that returned this error will reject the next command, too. */
export const isPersistentError = ({ message }: Error): boolean =>
  /\b(READONLY|OOM|NOPERM|MISCONF|NOREPLICAS|MOVED|CLUSTERDOWN)\b/.test(message);

/** Explains in one line why a queue cannot be used, and what to do. */
export function describeQueueError(url: URL, cause: string): string {
  const remedy = REMEDIES.find(([pattern]) => pattern.test(cause))?.[1];
  const reason = cause.replace(NEEDLESS_ENDING, '').replace(/\.?$/, '.');
  const line = `The queue at ${publicAddress(url)} cannot be used: ${reason}`;
  return remedy === undefined ? line : `${line} ${remedy}`;
}

/** The URL of a server without the password. */
export const publicAddress = ({ protocol, host }: URL): string => `${protocol}//${host}`;

/** A proxy in front of several servers needs the name of the one that is meant (SNI). TLS does not allow an IP address there. */
export const tlsOptions = ({ protocol, hostname }: URL): Pick<RedisOptions, 'tls'> =>
  protocol === 'rediss:' && isIP(hostname.replace(/^\[|\]$/g, '')) === 0
    ? { tls: { servername: hostname } }
    : {};

/**
 * Tests whether a Redis server can serve a queue. One that responds to `PING` may still reject every search.
 * @param warn receives a line if the server may lose searches
 * @param isRedirected whether another server of a cluster named this one
 * @returns the URL of the server; in a cluster, of the one that has the keys of the queue
 * @throws UsageError in one line if it cannot
 */
export async function findUsableServer(
  url: URL,
  client: typeof Redis,
  warn: (line: string) => void,
  isRedirected = false,
): Promise<URL> {
  const { info, failure } = await probe(url, client).catch((error: unknown) => {
    // The client has rejected an option in the URL's query.
    throw new UsageError(describeQueueError(url, thrownMessage(error)));
  });
  if (failure.startsWith('LOADING')) {
    await setTimeout(1000);
    return findUsableServer(url, client, warn, isRedirected);
  }
  const target = isRedirected ? undefined : redirectTarget(url, failure);
  if (target !== undefined) return findUsableServer(target, client, warn, true);
  if (failure !== '') throw new UsageError(describeQueueError(url, failure));
  const { maxmemory, maxmemory_policy: policy, redis_version: version = '' } = info;
  if (Number.parseInt(version, 10) < MIN_VERSION)
    throw new UsageError(
      `The queue at ${publicAddress(url)} cannot be used: it runs Redis ${version}. Upgrade it to ${MIN_VERSION}.0 or later.`,
    );
  if (maxmemory !== '0' && policy !== 'noeviction')
    warn(
      `The queue at ${publicAddress(url)} may lose searches when Redis runs out of memory. Change its maxmemory-policy from ${policy} to noeviction.`,
    );
  return url;
}

/**
 * The server of a cluster that an error names, as in `MOVED 5 10.0.0.2:6379`; undefined if it names none. Without a host it is another port
 * of the same host, and an IPv6 address has no brackets.
 */
export function redirectTarget(url: URL, failure: string): URL | undefined {
  const [, host, port] = /^MOVED \d+ (.*):(\d+)/.exec(failure) ?? [];
  if (host === undefined || port === undefined) return undefined;
  const target = new URL(url);
  target.port = port;
  if (host !== '') target.hostname = host.includes(':') ? `[${host}]` : host;
  return target;
}

/** Returns the `INFO` of a server, and the error with which it rejects a read or a write, or an empty string. */
async function probe(url: URL, client: typeof Redis) {
  const redis = new client(url.href, {
    ...tlsOptions(url),
    lazyConnect: true,
    enableReadyCheck: false,
    retryStrategy: () => null,
    connectTimeout: PROBE_TIMEOUT,
    commandTimeout: PROBE_TIMEOUT,
  });
  let cause = '';
  redis.on('error', ({ message }) => {
    cause ||= message;
  });
  try {
    await redis.connect();
    const lines = (await redis.info()).split(/\r?\n/);
    await redis.set(`${PREFIX}:test`, '', 'PX', 1);
    const info: Record<string, string> = Object.fromEntries(lines.map((line) => line.split(':')));
    // If the server lacks the URL's database, the client only emits an error, and continues in database 0.
    return { info, failure: cause };
  } catch (error) {
    return { info: {}, failure: cause || thrownMessage(error) };
  } finally {
    redis.disconnect();
  }
}
