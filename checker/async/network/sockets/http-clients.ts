/**
 * Keeps the connections of HTTP agents apart by node, and sends the requests of `fetch` and the global `WebSocket` with `node:http`. Their
 * own client has connections and timers that would outlive an execution.
 */

import type { Agent, ClientRequest, RequestOptions } from 'node:http';
import { getOrCreate } from '../../../language/collections.ts';
import { dispatch, globalDispatchers, WITHOUT_AGENT } from '../../http/dispatcher.ts';
import { withDefaultTimeouts } from './idle-timers.ts';
import type { Machine } from './network.ts';
import type { ReplacedMethods } from './patches.ts';

const http = process.getBuiltinModule('node:http');

/** The defaults of `fetch`, in milliseconds: for connecting, for a silent response, for an unused connection and before probes. */
const FETCH = { connect: 10_000, response: 300_000, unused: 4000, keepAlive: 60_000 };

export function replaceHttpClients(patches: ReplacedMethods, current: () => Machine): void {
  const suffixes = new WeakMap<Machine, string>();
  let count = 0;
  // Nodes share the agents that modules have created, such as the global one.
  patches.replace(http.Agent.prototype, 'getName', (agent, args, original) => {
    const machine = current();
    const name = original(...args) + getOrCreate(suffixes, machine, () => `:${count++}`);
    machine.task.host.onDiscard(() => forget(agent, name));
    return name;
  });
  const agents = new WeakMap<Machine, Agent>();
  const createAgent = () =>
    new http.Agent({ keepAlive: true, keepAliveMsecs: FETCH.keepAlive, timeout: FETCH.unused });
  const open = (origin: string | URL, options: RequestOptions) => {
    const isPlain = new URL(origin).protocol === 'http:';
    const agent = isPlain && getOrCreate(agents, current(), createAgent);
    return withTimeouts(WITHOUT_AGENT.open(origin, { ...options, agent }));
  };
  for (const dispatcher of globalDispatchers())
    patches.replace(dispatcher, 'dispatch', (_, [options, handler]) =>
      dispatch(Object(options), Object(handler), { open, translate }),
    );
}

function forget(agent: Agent, name: string): void {
  const lists = [agent.sockets, agent.freeSockets];
  const count = lists.flatMap((list) => list[name] ?? []).length;
  Reflect.set(agent, 'totalSocketCount', Reflect.get(agent, 'totalSocketCount') - count);
  for (const list of [...lists, agent.requests]) Reflect.deleteProperty(list, name);
}

function withTimeouts(request: ClientRequest): ClientRequest {
  let kind = 'Headers';
  const expire = (name: string) =>
    request.destroy(
      clientError(`${name}TimeoutError`, `${name.toUpperCase()}_TIMEOUT`, `${name} Timeout Error`),
    );
  request.once('socket', (socket) => {
    withDefaultTimeouts.add(socket);
    const onTimeout = () => expire(socket.connecting ? 'Connect' : kind);
    const awaitResponse = () => socket.setTimeout(FETCH.response);
    if (socket.connecting) socket.setTimeout(FETCH.connect).once('connect', awaitResponse);
    else awaitResponse();
    socket.setKeepAlive(true, FETCH.keepAlive).on('timeout', onTimeout);
    request.once('close', () => socket.off('timeout', onTimeout));
    request.once('upgrade', () => socket.setTimeout(0));
  });
  return request.once('response', () => {
    kind = 'Body';
  });
}

const clientError = (name: string, code: string, message: string): Error =>
  Object.assign(new Error(message), { name, code: `UND_ERR_${code}` });

/** `node:http` reports an orderly end before the end of the response as a reset without a system call. */
const translate = (error: NodeJS.ErrnoException): Error =>
  error.code === 'ECONNRESET' && error.syscall === undefined
    ? clientError('SocketError', 'SOCKET', 'other side closed')
    : error;
