// Without Holds: a nes client stops reconnecting if a connection ends before the response to its hello, although it reports willReconnect.
import { setTimeout as sleep } from 'node:timers/promises';
import Hapi from '@hapi/hapi';
import Nes from '@hapi/nes';
import { proxyTo } from './loopback.mjs';

/** @param {boolean} breaksAgain */
async function run(breaksAgain) {
  const server = Hapi.server({ port: 0, host: '127.0.0.1' });
  let hellos = 0;
  const cut = () => Object.values(connections.at(-1) ?? {}).map((socket) => socket.destroy());
  // The server calls this when it has received a hello, and before it responds.
  const onConnection = () => void (++hellos === 2 && breaksAgain && cut());
  await server.register({ plugin: Nes, options: { onConnection } });
  await server.start();
  const { port, connections } = await proxyTo(Number(server.info.port));
  const client = new Nes.Client(`ws://127.0.0.1:${port}`);
  let willReconnect = false;
  client.onError = () => {};
  client.onDisconnect = (will) => {
    willReconnect = will;
  };
  await client.connect({ delay: 100, maxDelay: 200 });
  cut();
  await sleep(5000);
  const state = `connected ${client.id !== null}, willReconnect ${willReconnect}`;
  return `${breaksAgain ? 'Two breaks' : 'One break'}: ${connections.length} connections, ${state}`;
}

console.log((await Promise.all([false, true].map(run))).join('\n'));
process.exit();
