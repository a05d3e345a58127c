/** Sends a request of undici with `node:http`, which takes it to a live fake, a server of this process or a node of the network. */

import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { shared } from '../runtime/shared.ts';
import { enforceTimeouts } from './timeouts.ts';
import { type Dispatch, isRefused, type ParsedRequest, undiciError } from './undici.ts';

/** Receives the response. Version 8 of undici, in Node.js 26, has renamed each method and added a controller as its first argument. */
type Handler = Partial<Record<string, (...args: readonly unknown[]) => unknown>>;

/** Makes a request, and gives its errors the form that the caller expects. The in-memory network replaces both methods. */
export const transport = shared('holds.transport', () => ({
  open: ({ origin }: Dispatch, options: RequestOptions): ClientRequest =>
    process
      .getBuiltinModule(new URL(origin).protocol === 'https:' ? 'node:https' : 'node:http')
      .request(origin, { agent: false, ...options }),
  translate: (error: Error): Error => error,
}));

export function sendRequest(
  options: Dispatch,
  parsed: ParsedRequest | Error,
  handler: Handler,
): boolean {
  if (isRefused(parsed)) {
    if (handler['onError']) handler['onError'](parsed);
    else handler['onResponseError']?.(null, parsed);
    return false;
  }
  const { method, body, upgrade } = options;
  const headers = headersOf(options, parsed);
  const request = transport.open(options, { path: parsed.path, method, headers });
  enforceTimeouts(request, options);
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
  const fail = (error: Error) => notify('onError', [transport.translate(error)], 'onResponseError');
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
  const chunks = Readable.from(body ?? []);
  const length = body ? parsed.contentLength : null;
  (length === null ? chunks : Readable.from(withLength(chunks, length)))
    .on('error', abort)
    .pipe(request);
  return true;
}

function headersOf({ body, upgrade }: Dispatch, parsed: ParsedRequest) {
  const { headers: list, host, contentLength, reset } = parsed;
  const headers: Record<string, string | string[]> = {};
  for (let index = 0; index < list.length; index += 2) {
    const [name = '', value = ''] = list.slice(index, index + 2);
    headers[name] = Object.hasOwn(headers, name) ? [headers[name] ?? [], value].flat() : value;
  }
  if (host !== null) headers['host'] = host;
  if (body && contentLength !== null) headers['content-length'] = String(contentLength);
  else if (body) headers['transfer-encoding'] = 'chunked';
  if (upgrade) return { ...headers, connection: 'upgrade', upgrade };
  return reset ? { ...headers, connection: 'close' } : headers;
}

/** Fails as soon as the body proves longer or shorter than its header says. */
async function* withLength(chunks: AsyncIterable<Uint8Array | string>, length: number) {
  let sent = 0;
  for await (const chunk of chunks) {
    sent += Buffer.byteLength(chunk);
    if (sent > length) break;
    yield chunk;
  }
  if (sent === length) return;
  throw undiciError(
    'RequestContentLengthMismatchError',
    'REQ_CONTENT_LENGTH_MISMATCH',
    'Request body length does not match content-length header',
  );
}
