// Without Holds: reconnect() on a dead connection with an unacknowledged message leaves MQTT.js disconnecting.
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Aedes } from 'aedes';
import mqtt from 'mqtt';
import { listen } from './loopback.mjs';

/** @param {boolean} reconnects */
async function run(reconnects) {
  const broker = await Aedes.createBroker();
  let breakConnection = () => {};
  const server = createServer((socket) => {
    breakConnection = () => void socket.destroy();
    broker.handle(socket);
  });
  const url = `mqtt://127.0.0.1:${await listen(server)}`;
  const client = await mqtt.connectAsync(url, { clientId: 'D', clean: false, keepalive: 2 });
  client.on('error', () => {});
  breakConnection();
  client.publish('t', 'm', { qos: 1 }, () => {});
  if (reconnects) client.reconnect();
  await sleep(10_000);
  const state = `connected ${client.connected}, disconnecting ${client.disconnecting}`;
  return `${reconnects ? 'With' : 'Without'} reconnect(): ${state}`;
}

console.log((await Promise.all([false, true].map(run))).join('\n'));
process.exit();
