/**
 * Keeps the connections of HTTP agents apart by node, and sends the requests of `fetch` and the global `WebSocket` with `node:http`. Their
 * own client has connections and timers that would outlive an execution.
 */

import type { Agent, ClientRequest } from 'node:http';
import type { Socket } from 'node:net';
import { getOrCreate } from '../../../language/collections.ts';
import { transport } from '../../http/send.ts';
import { limitOf, type RequestPhase, timeoutError } from '../../http/timeouts.ts';
import { type Dispatch, type OwnTimeouts, undiciError } from '../../http/undici.ts';
import { withDefaultTimeouts } from './idle-timers.ts';
import type { Machine } from './network.ts';
import type { ReplacedMethods } from './patches.ts';

const http = process.getBuiltinModule('node:http');

/** The defaults of `fetch`, in milliseconds: for connecting, for a silent response, for an unused connection and before probes. */
const FETCH = { connect: 10_000, response: 300_000, unused: 4000, keepAlive: 60_000 };

/** If a server announces how long it keeps an unused connection, `fetch` closes that a margin earlier, and after `most` at the latest. */
const HINT = { margin: 2000, most: 600_000 };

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
  const createAgent = () => Object.assign(new http.Agent({ keepAlive: true }), { keepSocketAlive });
  patches.replace(transport, 'open', (_, args, original) => {
    const dispatch: Dispatch = Object(args[0]);
    const isPlain = new URL(dispatch.origin).protocol === 'http:';
    const agent = isPlain && getOrCreate(agents, current(), createAgent);
    return withDefaults(Object(original(dispatch, { ...Object(args[1]), agent })), dispatch);
  });
  patches.replace(transport, 'translate', (_, [error]) => translate(Object(error)));
}

/** Starts the timeout of a connection that has become unused, and returns whether the agent keeps it. */
function keepSocketAlive(socket: Socket): boolean {
  const header = Reflect.get(socket, '_httpMessage')?.res?.headers['keep-alive'];
  const [, seconds] = /timeout=(\d+)/.exec(header ?? '') ?? [];
  const time = seconds ? Math.min(1000 * Number(seconds) - HINT.margin, HINT.most) : FETCH.unused;
  if (time > 0) socket.setTimeout(time);
  return time > 0;
}

function forget(agent: Agent, name: string): void {
  const lists = [agent.sockets, agent.freeSockets];
  const count = lists.flatMap((list) => list[name] ?? []).length;
  Reflect.set(agent, 'totalSocketCount', Reflect.get(agent, 'totalSocketCount') - count);
  for (const list of [...lists, agent.requests]) Reflect.deleteProperty(list, name);
}

/** Applies the default timeout of each wait for which the code has set none. */
function withDefaults(request: ClientRequest, own: OwnTimeouts): ClientRequest {
  return request.once('socket', (socket) => {
    let phase: RequestPhase;
    const begin = (next: RequestPhase) => {
      const limit = next === 'Connect' ? FETCH.connect : FETCH.response;
      phase = next;
      socket.setTimeout(typeof limitOf(own, next) === 'number' ? 0 : limit);
    };
    const onTimeout = () => request.destroy(timeoutError(phase));
    withDefaultTimeouts.add(socket);
    begin(socket.connecting ? 'Connect' : 'Headers');
    if (socket.connecting) socket.once('connect', () => begin('Headers'));
    socket.setKeepAlive(true, FETCH.keepAlive).on('timeout', onTimeout);
    request.once('response', () => begin('Body'));
    request.once('close', () => socket.off('timeout', onTimeout));
    request.once('upgrade', () => socket.setTimeout(0));
  });
}

/** `node:http` reports an orderly end before the end of the response as a reset without a system call. */
const translate = (error: NodeJS.ErrnoException): Error =>
  error.code === 'ECONNRESET' && error.syscall === undefined
    ? undiciError('SocketError', 'SOCKET', 'other side closed')
    : error;
