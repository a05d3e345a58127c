// Without Holds: a subscriber completes two QoS 2 messages, with each packet in its own segment. After reconnecting, it gets one again.
// The loss of a message needs merged segments, which a script cannot force, so this does not show it.
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Aedes } from 'aedes';
import packets from 'mqtt-packet';
import { listen } from './loopback.mjs';

const broker = await Aedes.createBroker();
const port = await listen(net.createServer((socket) => broker.handle(socket)));

/** @param {string} name */
function connect(name) {
  const socket = net.connect(port, '127.0.0.1');
  const parser = packets.parser();
  let queue = Promise.resolve(true);
  /** @param {packets.Packet} packet */
  const send = (packet) => {
    queue = queue.then(() => sleep(100)).then(() => socket.write(packets.generate(packet)));
    return queue;
  };
  parser.on('packet', (packet) => {
    const { messageId = 0 } = packet;
    if (packet.cmd === 'pubrel') send({ cmd: 'pubcomp', messageId });
    if (packet.cmd !== 'publish') return;
    console.log(`The ${name} connection receives ${packet.payload}.`);
    send({ cmd: 'pubrec', messageId });
  });
  socket.on('data', (bytes) => parser.parse(Buffer.from(bytes)));
  send({ cmd: 'connect', clientId: 'S', clean: false });
  return { socket, send };
}

const first = connect('first');
await first.send({ cmd: 'subscribe', messageId: 1, subscriptions: [{ topic: 't', qos: 2 }] });
await sleep(300);
for (const payload of ['m1', 'm2'])
  broker.publish(
    { cmd: 'publish', topic: 't', payload, qos: 2, dup: false, retain: false },
    () => {},
  );
await sleep(1500);
first.socket.end();
await sleep(200);
connect('second');
await sleep(1000);
process.exit();
