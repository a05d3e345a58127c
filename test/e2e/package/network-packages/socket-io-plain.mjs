// Without Holds: an event arrives twice if a second break precedes the CONNECT packet, and one is lost during an async middleware.
import http from 'node:http';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { listen } from './loopback.mjs';

/** @param {'control' | 'second break' | 'middleware'} mode */
async function run(mode) {
  const web = http.createServer();
  const server = new Server(web, {
    connectionStateRecovery: { skipMiddlewares: mode !== 'middleware' },
  });
  const port = await listen(web);
  if (mode === 'middleware')
    server.use((socket, next) => {
      if (socket.recovered) setTimeout(() => server.emit('n', 2), 20);
      setTimeout(next, 100);
    });
  let connections = 0;
  let cut = () => {};
  const proxy = net.createServer((down) => {
    const up = net.connect(port, '127.0.0.1').on('error', () => {});
    const isCutShort = mode === 'second break' && ++connections === 2;
    cut = () => void [down.end(), up.destroy()];
    down.on('error', () => {}).pipe(up);
    up.on('data', (bytes) => {
      const connectAt = isCutShort ? bytes.indexOf('40{"sid"') : -1;
      if (connectAt < 0) return void down.write(bytes);
      down.write(bytes.subarray(0, Math.max(0, connectAt - 2)));
      cut();
    });
  });
  const socket = io(`http://127.0.0.1:${await listen(proxy)}`, { transports: ['websocket'] });
  const connected = () =>
    new Promise((resolve) => socket.once('connect', () => resolve(undefined)));
  /** @type {number[]} */
  const got = [];
  socket.on('n', (number) => got.push(number));
  await connected();
  server.emit('n', 0);
  await sleep(300);
  cut();
  await sleep(200);
  server.emit('n', 1);
  await connected();
  await sleep(300);
  server.emit('n', 3);
  await sleep(500);
  const emitted = mode === 'middleware' ? '0,1,2,3' : '0,1,3';
  console.log(`${mode}: emitted ${emitted}, got ${got}, recovered ${socket.recovered}`);
}

await run('control');
await run('second break');
await run('middleware');
process.exit();
