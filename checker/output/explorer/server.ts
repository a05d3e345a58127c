/** The local HTTP server of `explore`. It serves the page and its requests, and only to its own page in a browser on this machine. */

import { once } from 'node:events';
import type { IncomingHttpHeaders } from 'node:http';
import { UsageError } from '../../language/errors.ts';

/** The port that is tried first, so that the address of a page stays the same after a restart. */
const DEFAULT_PORT = 8265;

/**
 * Returns the response body for a path and a query string; undefined if there is no such path.
 * @param closed is aborted when the browser no longer waits for the response
 */
export type Respond = (
  path: string,
  query: string,
  closed?: AbortSignal,
) => Promise<string | undefined>;

/** The accepted host names. They guard against DNS rebinding: a page of another site sends its own name, and is rejected. */
const LOCAL_HOST = /^(127\.0\.0\.1|localhost)(:|$)/;

/** Whether a page of another origin has made a request. It may only link to the explorer, so it cannot start a search. */
function isCrossOrigin(path: string, headers: IncomingHttpHeaders): boolean {
  const { host, origin, 'sec-fetch-site': site = 'none', 'sec-fetch-dest': destination } = headers;
  if (origin !== undefined && origin !== `http://${host}`) return true;
  // The request for an image or a frame has no `Origin`.
  const isLink = path === '/' && destination === 'document';
  return site !== 'none' && site !== 'same-origin' && !isLink;
}

/** Starts the server and returns its URL. @throws UsageError if the requested port cannot be used */
export async function serve(respond: Respond, port?: number): Promise<string> {
  // Other commands need not wait for this module.
  const { createServer } = await import('node:http');
  const server = createServer(async (request, response) => {
    const [path = '/', query = ''] = (request.url ?? '/').split(/\?(.*)/s);
    if (isCrossOrigin(path, request.headers)) return void response.writeHead(403).end();
    const closed = new AbortController();
    response.on('close', () => closed.abort());
    try {
      const isLocal = LOCAL_HOST.test(request.headers.host ?? '');
      const text = isLocal ? await respond(path, query, closed.signal) : undefined;
      response.writeHead(text === undefined ? 404 : 200, {
        'content-type': `${path === '/' ? 'text/html' : 'application/json'}; charset=utf-8`,
        'cache-control': 'no-store',
      });
      response.end(text);
    } catch (error) {
      response.writeHead(500).end(String(error));
    }
  });
  const listen = (candidate: number) => once(server.listen(candidate, '127.0.0.1'), 'listening');
  await listen(port ?? DEFAULT_PORT).catch(({ code }) => {
    if (port === undefined) return listen(0);
    const problem = code === 'EADDRINUSE' ? 'is already in use' : `cannot be opened (${code})`;
    throw new UsageError(
      `Port ${port} ${problem}. Choose another --port, or omit it to get a free one.`,
    );
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  return `http://127.0.0.1:${address.port}/`;
}
