/**
 * Opens the real servers of a check: connects, locks the databases against other checks, verifies that they are for tests, saves the data,
 * and arranges its restoration on exit.
 */

import { DeadlinePassed, ModelError } from '../../language/errors.ts';
import { shared } from '../runtime/shared.ts';
import { beforeExit } from './before-exit.ts';
import { ServerClock } from './clock.ts';
import type { ProxyState } from './connection.ts';
import type { Scheduler, Servers, TaskRef } from './contract.ts';
import type { ServerDatabase } from './database.ts';
import { PostgresDatabase } from './postgres/database.ts';
import { ProxiedServers } from './proxied-servers.ts';
import { RedisDatabase } from './redis/database.ts';
import { Sandbox } from './sandbox.ts';
import { SessionChanges } from './sessions/changes.ts';
import type { ServerSettings } from './settings.ts';
import { SocketInterceptor } from './socket-interceptor.ts';
import { watchSockets } from './sockets.ts';
import { parseEndpoint } from './url.ts';
import { Activity, type WaitLimit } from './waiting.ts';

/** The sockets of a process can serve only one check at a time. */
const lastCheck = shared('holds.lastCheck', () => ({ closed: Promise.resolve() }));

/** Waits for the earlier checks of this process, and returns the function that lets the next one begin. */
async function awaitEarlierChecks(): Promise<() => void> {
  const previousCheck = lastCheck.closed;
  let finish = (): void => undefined;
  lastCheck.closed = new Promise((resolve) => {
    finish = resolve;
  });
  await previousCheck;
  return finish;
}

const locationOf = ({ endpoint }: ServerDatabase<TaskRef>) =>
  `${endpoint.address}/${endpoint.database}`;

/** Sorted by location, so that two checks never wait for each other's locks. */
function createDatabases<Task extends TaskRef>(
  world: Readonly<Record<string, ServerSettings>>,
  proxy: ProxyState<Task>,
): readonly ServerDatabase<Task>[] {
  const redisDatabases: RedisDatabase<Task>[] = [];
  const databases = Object.entries(world).map(([name, settings]): ServerDatabase<Task> => {
    const endpoint = parseEndpoint(name, settings);
    if (settings.kind === 'postgres')
      return new PostgresDatabase(name, endpoint, proxy, settings.reset);
    const database = new RedisDatabase(name, endpoint, proxy, redisDatabases);
    redisDatabases.push(database);
    return database;
  });
  for (const database of databases) {
    const first = databases.find((other) => locationOf(other) === locationOf(database));
    if (first !== database)
      throw new ModelError(
        `${database.endpoint.label} is the same database as ${first?.name}. List it in the world only once.`,
      );
  }
  return databases.sort((a, b) => (locationOf(a) < locationOf(b) ? -1 : 1));
}

/** The implementation of `openServers`. No server is written to before all have been accepted. */
export async function open<Task extends TaskRef>(
  world: Readonly<Record<string, ServerSettings>>,
  scheduler: Scheduler<Task>,
  limit?: WaitLimit,
): Promise<Servers<Task>> {
  const proxy: ProxyState<Task> = {
    scheduler,
    activity: new Activity(),
    sandbox: new Sandbox(),
    clock: new ServerClock(),
    crashed: new WeakMap(),
    sessionChanges: new SessionChanges(),
    findings: new Map(),
    isHolding: false,
    hasChanged: false,
    hasUnseenRequest: false,
  };
  const databases = createDatabases(world, proxy);
  const finish = await awaitEarlierChecks();
  watchSockets();
  const network = new SocketInterceptor(databases, proxy);
  let cancelExitHook = (): void => undefined;
  const servers = new ProxiedServers(databases, network, proxy, async () => {
    cancelExitHook();
    network.close();
    const closings = await Promise.allSettled(databases.map((database) => database.close()));
    finish();
    const errors = closings.flatMap((closing) =>
      closing.status === 'rejected' ? [closing.reason] : [],
    );
    // Each message may name the only copy of some data.
    if (errors.length > 1) throw new ModelError(errors.map(({ message }) => message).join('\n'));
    if (errors.length > 0) throw errors[0];
  });
  const signal = limit?.signal;
  if (limit) limit.waits = servers;
  try {
    for (const database of databases) await database.connect();
    await network.adoptOpenSockets();
    for (const database of databases) await database.registerConnections();
    for (const database of databases) {
      const lock = database.acquireLock(signal);
      await (limit?.awaitOtherCheck(`another check that uses ${database.name}`, lock) ?? lock);
    }
    for (const database of databases) await database.requireDisposable(signal);
    if (databases.length > 0)
      cancelExitHook = beforeExit(() => interrupt(servers, databases, limit?.stuckOn));
    for (const database of databases) await database.save();
    return servers;
  } catch (error) {
    await servers.close();
    throw error;
  }
}

function interrupt<Task extends TaskRef>(
  servers: ProxiedServers<Task>,
  databases: readonly ServerDatabase<Task>[],
  awaited: string | undefined,
): void {
  if (awaited) process.stderr.write(`The check was still waiting for ${awaited}.\n`);
  servers.interruption = new DeadlinePassed();
  for (const connection of servers.connections)
    if (connection.inFlight || connection.holdsLocks || connection.isHalfOpen)
      connection.channel.closeSilently();
  for (const database of databases) database.restoreBeforeExit();
}
