// Without Holds: a reset during the handshake becomes an uncaught error, which would end the client's process.
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Repo } from '@automerge/automerge-repo';
import { WebSocketClientAdapter } from '@automerge/automerge-repo-network-websocket';
import { listen } from './loopback.mjs';

process.on('uncaughtException', ({ message }) => {
  console.log(`The client dies of an uncaught error: ${message}`);
  process.exit();
});
const server = createServer((socket) => socket.once('data', () => socket.resetAndDestroy()));
new Repo({ network: [new WebSocketClientAdapter(`ws://127.0.0.1:${await listen(server)}`)] });
await sleep(8000);
console.log('The client survives.');
process.exit();
