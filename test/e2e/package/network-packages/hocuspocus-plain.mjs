// Without Holds: connect() right after disconnect() is ignored, so the provider stays offline and its edit is not saved.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { HocuspocusProvider, HocuspocusProviderWebsocket } from '@hocuspocus/provider';
import { Hocuspocus } from '@hocuspocus/server';
import { WebSocket, WebSocketServer } from 'ws';
import { listen } from './loopback.mjs';

const hocuspocus = new Hocuspocus({ quiet: true });
const server = createServer();
new WebSocketServer({ server }).on('connection', (socket) => {
  const connection = hocuspocus.handleConnection(socket, new Request('http://127.0.0.1/'));
  socket.on('message', (data) => connection.handleMessage(new Uint8Array(Object(data))));
  socket.on('close', (code) => connection.handleClose({ code, reason: '' }));
});
const url = `ws://127.0.0.1:${await listen(server)}`;

/** @param {number} gap */
async function run(gap) {
  const socket = new HocuspocusProviderWebsocket({ url, WebSocketPolyfill: WebSocket });
  const provider = new HocuspocusProvider({ websocketProvider: socket, name: `notes-${gap}` });
  provider.attach();
  await new Promise((resolve) => provider.on('synced', resolve));
  socket.disconnect();
  if (gap > 0) await sleep(gap);
  await socket.connect();
  provider.document.getText().insert(0, 'x');
  await sleep(40_000);
  return `After ${gap} ms: ${socket.status}, with ${provider.unsyncedChanges} unsaved changes`;
}

console.log((await Promise.all([500, 0].map(run))).join('\n'));
process.exit();
