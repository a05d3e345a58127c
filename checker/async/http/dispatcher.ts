/** Routes the real `fetch` of tasks through `node:http`, where `agents.ts` can pass it to a live fake. */

import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { wrapMethod } from '../runtime/patch.ts';

/** A request of undici, the library behind `fetch`. */
interface Dispatch {
  readonly origin: string | URL;
  readonly path: string;
  readonly method: string;
  readonly headers?: Readonly<Record<string, string>> | null;
  readonly body?: AsyncIterable<unknown> | string | null;
  /** The protocol to switch to, as for a `WebSocket`. */
  readonly upgrade?: string | null;
}

/** Receives the response. Version 8 of undici, in Node.js 26, has renamed each method and added a controller as its first argument. */
type Handler = Partial<Record<string, (...args: readonly unknown[]) => unknown>>;

/**
 * Makes the real `fetch` send the requests of tasks with `node:http`, even if a module saved it before Holds was loaded. Its own client
 * keeps connections and timers from one execution to the next.
 */
export function redirectDispatcher(): void {
  for (const dispatcher of globalDispatchers())
    wrapMethod(dispatcher, 'dispatch', ({ live }, { args, original }) =>
      live && !Object(args[0]).upgrade
        ? dispatch(Object(args[0]), Object(args[1]))
        : original(...args),
    );
}

export function globalDispatchers(): readonly object[] {
  // Node.js loads undici when one of its classes is first used.
  new Headers();
  const realGlobal = process.getBuiltinModule('node:vm').runInThisContext('globalThis');
  const all = [1, 2].map((version) => realGlobal[Symbol.for(`undici.globalDispatcher.${version}`)]);
  // A MockAgent responds by itself.
  return all.filter((dispatcher) => dispatcher !== undefined && !dispatcher.isMockActive);
}

/** Makes a request, and gives its errors the form that the caller expects. */
interface Client {
  open(origin: string | URL, options: RequestOptions): ClientRequest;
  translate(error: Error): Error;
}

export const WITHOUT_AGENT: Client = {
  open: (origin, options) =>
    process
      .getBuiltinModule(new URL(origin).protocol === 'https:' ? 'node:https' : 'node:http')
      .request(origin, { agent: false, ...options }),
  translate: (error) => error,
};

export function dispatch(options: Dispatch, handler: Handler, client = WITHOUT_AGENT): boolean {
  const { origin, path, method, body, upgrade } = options;
  const headers = { ...options.headers, ...(upgrade && { connection: 'upgrade', upgrade }) };
  const request = client.open(origin, { path, method, headers });
  const abort = (reason?: Error) => request.destroy(reason);
  const rawHeaders: Buffer[] = [];
  let incoming: IncomingMessage | undefined;
  const controller = {
    abort,
    rawHeaders,
    pause: () => incoming?.pause(),
    resume: () => incoming?.resume(),
  };
  const notify = (legacyName: string, args: unknown[], currentName: string, rest = args) =>
    handler[legacyName]
      ? handler[legacyName](...args)
      : handler[currentName]?.(controller, ...rest);
  const fail = (error: Error) => notify('onError', [client.translate(error)], 'onResponseError');
  const noteHeaders = (response: IncomingMessage) =>
    rawHeaders.push(...response.rawHeaders.map((header) => Buffer.from(header, 'latin1')));
  request.on('error', fail).on('response', (response) => {
    const { statusCode: status, statusMessage: text } = response;
    incoming = response;
    noteHeaders(response);
    const head = [status, rawHeaders, controller.resume, text];
    notify('onHeaders', head, 'onResponseStart', [status, response.headers, text]);
    response.on('error', fail).on('data', (chunk) => {
      if (notify('onData', [chunk], 'onResponseData') === false) response.pause();
    });
    response.on('end', () => notify('onComplete', [[]], 'onResponseEnd', [{}]));
  });
  if (upgrade)
    request.on('upgrade', (response, socket, head) => {
      const { statusCode: status } = response;
      noteHeaders(response);
      socket.unshift(head);
      const current = [status, response.headers, socket];
      notify('onUpgrade', [status, rawHeaders, socket], 'onRequestUpgrade', current);
    });
  notify('onConnect', [abort], 'onRequestStart', []);
  const { Readable } = process.getBuiltinModule('node:stream');
  Readable.from(body ?? [])
    .on('error', abort)
    .pipe(request);
  return true;
}
