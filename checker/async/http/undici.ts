/** What Holds needs of undici, the library behind `fetch`. The code may bring other copies of it, so nothing here imports one. */

import { getOrCreate } from '../../language/collections.ts';
import { runAsChecker } from '../runtime/runtime.ts';

/** The options of a request, or of an `Agent`, that limit a wait in milliseconds. Zero means no limit. */
export interface OwnTimeouts {
  readonly connectTimeout?: number | null;
  readonly headersTimeout?: number | null;
  readonly bodyTimeout?: number | null;
}

/** The first argument of a dispatcher's method `dispatch`. */
export interface Dispatch extends OwnTimeouts {
  readonly origin: string | URL;
  readonly path: string;
  readonly method: string;
  readonly headers?: unknown;
  readonly body?: AsyncIterable<Uint8Array | string> | string | null;
  /** The protocol to switch to, as for a `WebSocket`. */
  readonly upgrade?: string | null;
  readonly maxRedirections?: number;
}

/** A request that undici has accepted. */
export interface ParsedRequest {
  readonly path: string;
  /** Names and values in turn, without the headers that the other fields stand for. */
  readonly headers: readonly string[];
  readonly host: string | null;
  readonly contentLength: number | null;
  /** Whether the connection is to be closed afterwards. */
  readonly reset: boolean | null;
}

/** Each copy of undici publishes a request here when its own client has accepted it, and before it connects. */
export const acceptedRequests = () =>
  process.getBuiltinModule('node:diagnostics_channel').channel('undici:request:create');

/** The version of undici's interface that the global `fetch` uses. */
export const versionOfFetch = (): number =>
  Number.parseInt(process.versions['undici'] ?? '', 10) >= 8 ? 2 : 1;

/** The dispatcher that a version of undici's interface uses by default. Jest gives the code's own copy another global object. */
export function globalDispatcher(version: number, global: object = realGlobal()): unknown {
  // Node.js loads undici when one of its classes is first used.
  new Headers();
  return Reflect.get(global, Symbol.for(`undici.globalDispatcher.${version}`));
}

let cachedGlobal: object | undefined;

function realGlobal(): object {
  cachedGlobal ??= process.getBuiltinModule('node:vm').runInThisContext('globalThis');
  return Object(cachedGlobal);
}

function privateMember(object: object, description: string): unknown {
  const key = Object.getOwnPropertySymbols(object).find((one) => one.description === description);
  return key && Reflect.get(object, key);
}

type AgentOptions = Readonly<Record<string, unknown>>;

const agentOptions = new WeakMap<object, AgentOptions>();

/** The options that the code has given to an `Agent`; undefined for any other dispatcher, such as a subclass or one with interceptors. */
export function optionsOfAgent(dispatcher: object): AgentOptions | undefined {
  const isAgent =
    privateMember(dispatcher, 'factory') &&
    privateMember(Object(Object.getPrototypeOf(dispatcher)), 'dispatch') &&
    !process.getBuiltinModule('node:util').types.isProxy(dispatcher);
  if (!isAgent) return undefined;
  return getOrCreate(agentOptions, dispatcher, () => {
    const defaults = allOptionsOf(Reflect.construct(dispatcher.constructor, []));
    const all = Object.entries(allOptionsOf(dispatcher));
    return Object.fromEntries(all.filter(([name, value]) => value !== defaults[name]));
  });
}

const allOptionsOf = (agent: object): AgentOptions => ({
  ...Object(privateMember(agent, 'options')),
  factory: privateMember(agent, 'factory'),
  maxRedirections: privateMember(agent, 'maxRedirections'),
});

/**
 * Returns the request as undici would send it, or the error with which it refuses it. The rules differ between versions, so the request
 * goes to another `Agent` of the same class, which never connects.
 */
export function parseRequest(agent: object, options: Dispatch): ParsedRequest | Error {
  let result: unknown;
  const accept = (message: unknown) => {
    result = Object(message).request;
  };
  const refuse = (...args: readonly unknown[]) => {
    result = args.at(-1);
  };
  // Without a connection, the only method of a handler that can be called is the one for errors.
  const handler = new Proxy({}, { get: () => refuse });
  const channel = acceptedRequests();
  channel.subscribe(accept);
  try {
    runAsChecker(() => {
      const unconnected = Reflect.construct(agent.constructor, [{ connect() {} }]);
      unconnected.dispatch({ ...options, body: null }, handler);
    });
  } finally {
    channel.unsubscribe(accept);
  }
  return Object(result);
}

export const isRefused = (parsed: ParsedRequest | Error): parsed is Error => 'message' in parsed;

export const undiciError = (name: string, code: string, message: string): Error =>
  Object.assign(new Error(message), { name, code: `UND_ERR_${code}` });
