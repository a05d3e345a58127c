/**
 * Takes over the dispatchers through which `fetch` and undici send the requests of tasks. Their own client keeps connections and timers
 * from one execution to the next, so a request that still reaches it is rejected.
 */

import { wrapMethod } from '../runtime/patch.ts';
import { currentRuntime, type FetchOptions, rejectUse } from '../runtime/runtime.ts';
import { sendRequest } from './send.ts';
import {
  acceptedRequests,
  type Dispatch,
  globalDispatcher,
  isRefused,
  type OwnTimeouts,
  optionsOfAgent,
  parseRequest,
  versionOfFetch,
} from './undici.ts';

const TIMEOUT_OPTIONS = ['connectTimeout', 'headersTimeout', 'bodyTimeout'];

/** These make a difference only on a network, because any other request has a connection of its own. */
const CONNECTION_OPTIONS = [
  'connect',
  'keepAliveTimeout',
  'keepAliveMaxTimeout',
  'keepAliveTimeoutThreshold',
  'allowH2',
];

const OWN_DISPATCHER =
  'Nothing was sent. In the check, use the default dispatcher, or an Agent with no other options than connectTimeout, headersTimeout and bodyTimeout. Install it before the check, or pass it to the global fetch.';

const isOnNetwork = (): boolean => currentRuntime()?.live?.network() !== undefined;

/** Reaches the real `fetch` even if a module saved it before Holds was loaded. */
export function redirectGlobalDispatchers(): void {
  for (const version of [1, 2]) {
    redirectDispatcher(globalDispatcher(version));
    redirectDispatcher(globalDispatcher(version, globalThis));
  }
  const channel = acceptedRequests();
  // Without a subscriber, undici publishes nothing.
  if (!channel.hasSubscribers) channel.subscribe(() => {});
  wrapMethod(channel, 'publish', ({ live }, { args, original }) =>
    live && isRedirected(Object(args[0]).request)
      ? rejectUse('its own undici dispatcher', OWN_DISPATCHER)
      : original(...args),
  );
}

/** Without a network, a `WebSocket` keeps its real socket. */
const isRedirected = ({ upgrade }: Pick<Dispatch, 'upgrade'>): boolean => !upgrade || isOnNetwork();

/** Lets an `Agent` send the requests of tasks with `node:http`. Any other value is left alone. */
export function redirectDispatcher(dispatcher: unknown): void {
  const agent: object = Object(dispatcher);
  if (optionsOfAgent(agent) === undefined) return;
  wrapMethod(agent, 'dispatch', ({ live }, { args, original }) => {
    const options: Dispatch = Object(args[0]);
    const timeouts = timeoutsOfAgent(agent);
    if (!live || !timeouts || !isRedirected(options) || options.maxRedirections)
      return original(...args);
    const request = {
      ...options,
      connectTimeout: timeouts.connectTimeout ?? null,
      headersTimeout: options.headersTimeout ?? timeouts.headersTimeout ?? null,
      bodyTimeout: options.bodyTimeout ?? timeouts.bodyTimeout ?? null,
    };
    return sendRequest(request, parseRequest(agent, options), Object(args[1]));
  });
}

/** Undefined if the dispatcher does something that Holds cannot imitate. */
function timeoutsOfAgent(dispatcher: object): OwnTimeouts | undefined {
  const given = optionsOfAgent(dispatcher);
  if (given === undefined) return undefined;
  const { connect, ...options } = given;
  const { timeout, ...socketOptions } = Object(connect);
  const isIgnored = (name: string) => CONNECTION_OPTIONS.includes(name) && !isOnNetwork();
  const names = Object.keys(options);
  if (typeof connect === 'function' || Object.keys(socketOptions).length > 0) names.push('connect');
  if (!names.every((name) => TIMEOUT_OPTIONS.includes(name) || isIgnored(name))) return undefined;
  return timeout === undefined ? options : { ...options, connectTimeout: timeout };
}

/** Whether a fake may get a request as it is. Otherwise the real `fetch` must send it, because undici may refuse it or time it out. */
export function canSkipUndici({ headers }: Request, { dispatcher, body }: FetchOptions): boolean {
  const agent = Object(dispatcher ?? globalDispatcher(versionOfFetch()));
  // A MockAgent responds by itself, so it would hide the fake.
  if (agent.isMockActive) return true;
  const timeouts = timeoutsOfAgent(agent);
  if (!timeouts || timeouts.headersTimeout || timeouts.bodyTimeout) return false;
  const length = headers.get('content-length');
  const isSized = typeof body === 'string' || ArrayBuffer.isView(body);
  if (length !== null && !(isSized && Number(length) === byteLengthOf(body))) return false;
  const request = { origin: 'http://fake.invalid', path: '/', method: 'POST' };
  return !isRefused(parseRequest(agent, { ...request, headers: Object.fromEntries(headers) }));
}

const byteLengthOf = (body: string | ArrayBufferView): number =>
  typeof body === 'string' ? Buffer.byteLength(body) : body.byteLength;
