import type { IncomingMessage, ServerResponse } from 'node:http';
import { wrapMethod } from '../runtime/patch.ts';
import type { LiveHooks } from '../runtime/runtime.ts';
import { isLocalServer } from '../servers/local-servers.ts';
import { memorySockets } from './memory-socket.ts';

/**
 * Routes the requests that tasks make with `node:http` and `node:https` to the check's live fakes, so that HTTP clients work
 * unchanged without a network. Requests to a server of this process are left alone.
 */
export function redirectAgents(): void {
  for (const scheme of ['http', 'https'] as const) {
    const { Agent, globalAgent } = process.getBuiltinModule(`node:${scheme}`);
    wrapMethod(Agent.prototype, 'createConnection', ({ live }, { self, args, original }) => {
      const { host, port, socketPath, timeout } = Object(args[0]);
      const origin = `${scheme}://${String(host).includes(':') ? `[${host}]` : host}:${port}`;
      if (live === undefined || socketPath || isLocalServer(origin)) return original(...args);
      // The default agent has a timeout only to close idle connections.
      return connectToFake(origin, live).setTimeout(self === globalAgent ? 0 : (timeout ?? 0));
    });
    // A server would handle the next request on the connection in the context of the task that opened it.
    wrapMethod(Agent.prototype, 'keepSocketAlive', ({ live }, { args, original }) =>
      live?.network() ? original(...args) : false,
    );
  }
}

/** The server of Node.js parses the request, but nothing listens and nothing is encrypted. */
function connectToFake(origin: string, live: LiveHooks) {
  const { client, server } = memorySockets();
  const fail = (error: Error) => {
    const cause: Error & { readonly code?: string } = Object(error?.cause);
    client.destroy(cause.code === 'ECONNRESET' ? cause : error);
  };
  process
    .getBuiltinModule('node:http')
    .createServer((message, reply) => relay(origin, message, reply, live).catch(fail))
    .emit('connection', server);
  return client;
}

async function relay(
  origin: string,
  message: IncomingMessage,
  reply: ServerResponse,
  live: LiveHooks,
): Promise<void> {
  const { method = 'GET', url = '/', headersDistinct } = message;
  const abort = new AbortController();
  reply.once('close', () => reply.writableEnded || abort.abort());
  const body = Buffer.concat(await message.toArray());
  // A request to a proxy has a whole URL.
  const request = new Request(url.startsWith('/') ? origin + url : url, {
    method,
    headers: Object.entries(headersDistinct).map(([name, all = []]) => [name, all.join(', ')]),
    body: body.length === 0 || method === 'GET' ? null : body,
    signal: abort.signal,
  });
  const response = await live.fetch(request);
  reply.sendDate = reply.shouldKeepAlive = false;
  reply.writeHead(response.status, [...response.headers].flat());
  for await (const chunk of response.body ?? []) reply.write(chunk);
  reply.end();
}
