// Without Holds: a proxy forgets a connection, as a router does. A client that only listens never learns of it, and stays stale.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Repo } from '@automerge/automerge-repo';
import {
  WebSocketClientAdapter,
  WebSocketServerAdapter,
} from '@automerge/automerge-repo-network-websocket';
import { WebSocketServer } from 'ws';
import { listen, proxyTo } from './loopback.mjs';

const server = createServer();
const repo = new Repo({ network: [new WebSocketServerAdapter(new WebSocketServer({ server }))] });
const { port, connections } = await proxyTo(await listen(server));
const original = repo.create({ version: 1 });
const client = new Repo({ network: [new WebSocketClientAdapter(`ws://127.0.0.1:${port}`)] });
const copy = await client.find(original.url);
await sleep(3000);
for (const { near, far } of connections) {
  near.unpipe(far);
  far.unpipe(near).resetAndDestroy();
  // The client would learn of the break if it wrote.
  near.on('data', () => near.resetAndDestroy()).resume();
}
original.change((doc) => {
  doc.version = 2;
});
await sleep(60_000);
console.log(`server ${JSON.stringify(original.doc())}, client ${JSON.stringify(copy.doc())}`);
process.exit();
