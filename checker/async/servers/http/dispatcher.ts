/** Routes the real `fetch` of tasks through `node:http`, where `agents.ts` can pass it to a live fake. */

import { wrapMethod } from '../../runtime/patch.ts';

/** A request of undici, the library behind `fetch`. */
interface Dispatch {
  readonly origin: string | URL;
  readonly path: string;
  readonly method: string;
  readonly headers?: Readonly<Record<string, string>> | null;
  readonly body?: AsyncIterable<unknown> | string | null;
}

/** Receives the response. Version 8 of undici, in Node.js 26, has renamed each method and added a controller as its first argument. */
type Handler = Partial<Record<string, (...args: readonly unknown[]) => void>>;

/**
 * Makes the real `fetch` send the requests of tasks with `node:http`, even if a module saved it before Holds was loaded. Its own client
 * keeps connections and timers from one execution to the next.
 */
export function redirectDispatcher(): void {
  // Node.js loads undici when one of its classes is first used.
  new Headers();
  const realGlobal = process.getBuiltinModule('node:vm').runInThisContext('globalThis');
  for (const version of [1, 2]) {
    const dispatcher = realGlobal[Symbol.for(`undici.globalDispatcher.${version}`)];
    // A MockAgent responds by itself.
    if (dispatcher === undefined || dispatcher.isMockActive) continue;
    wrapMethod(dispatcher, 'dispatch', ({ live }, { args, original }) =>
      live && !Object(args[0]).upgrade
        ? Reflect.apply(dispatch, undefined, args)
        : original(...args),
    );
  }
}

function dispatch({ origin, path, method, headers, body }: Dispatch, handler: Handler): boolean {
  const isSecure = new URL(origin).protocol === 'https:';
  const http = process.getBuiltinModule(isSecure ? 'node:https' : 'node:http');
  const request = http.request(origin, { path, method, headers: headers ?? {}, agent: false });
  const abort = (reason?: Error) => request.destroy(reason);
  const rawHeaders: Buffer[] = [];
  const controller = { abort, rawHeaders, pause() {}, resume() {} };
  const notify = (legacyName: string, args: unknown[], currentName: string, rest = args) =>
    handler[legacyName]
      ? handler[legacyName](...args)
      : handler[currentName]?.(controller, ...rest);
  const fail = (error: Error) => notify('onError', [error], 'onResponseError');
  request.on('error', fail).on('response', (response) => {
    const { statusCode: status, statusMessage: text } = response;
    rawHeaders.push(...response.rawHeaders.map((header) => Buffer.from(header, 'latin1')));
    const head = [status, rawHeaders, controller.resume, text];
    notify('onHeaders', head, 'onResponseStart', [status, response.headers, text]);
    response.on('error', fail).on('data', (chunk) => notify('onData', [chunk], 'onResponseData'));
    response.on('end', () => notify('onComplete', [[]], 'onResponseEnd', [{}]));
  });
  notify('onConnect', [abort], 'onRequestStart', []);
  const { Readable } = process.getBuiltinModule('node:stream');
  Readable.from(body ?? [])
    .on('error', abort)
    .pipe(request);
  return true;
}
