// Without Holds: a proxy holds back the client's bytes on its first connection. The client times out and reconnects, and has its action twice.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  ClientNode,
  Log,
  MemoryStore,
  Reconnect,
  ServerConnection,
  ServerNode,
  WsConnection,
} from '@logux/core';
import { WebSocket, WebSocketServer } from 'ws';
import { listen, proxyTo } from './loopback.mjs';

/** @param {string} nodeId */
function open(nodeId) {
  const log = new Log({ nodeId, store: new MemoryStore() });
  /** @type {string[]} */
  const seen = [];
  log.on('add', ({ type }) => seen.push(type));
  return { log, seen };
}

const [server, client] = [open('server'), open('client')];
const http = createServer();
new WebSocketServer({ server: http }).on('connection', (socket) =>
  new ServerNode('server', server.log, new ServerConnection(socket)).catch(() => {}),
);
const { port, connections } = await proxyTo(await listen(http));
const connection = new Reconnect(new WsConnection(`ws://127.0.0.1:${port}`, WebSocket));
const node = new ClientNode('client', client.log, connection);
node.catch(() => {});
await connection.connect();
await node.waitFor('synchronized');
for (const { near, far } of connections) near.unpipe(far);
await client.log.add({ type: 'increment' }, { reasons: ['keep'] });
await sleep(80_000);
console.log(`server [${server.seen}], client [${client.seen}]`);
process.exit();
