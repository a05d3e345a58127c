// QoS 2 must deliver each message exactly once.
import { createServer } from 'node:net';
import { Aedes } from 'aedes';
import { atEnd, inEveryOrder, spec } from 'holds';
import mqtt from 'mqtt';
import { describe } from './mqtt-text.mts';

const connect = (clientId: string) =>
  mqtt.connect('mqtt://broker.invalid:1883', { clientId, clean: false }).on('error', () => {});

const queue = inEveryOrder({
  name: 'aedes',
  network: { describe },
  tasks: {
    async broker() {
      const broker = await Aedes.createBroker();
      createServer((socket) => broker.handle(socket)).listen(1883);
    },
    publisher() {
      const client = connect('P');
      const publish = async (text: string) =>
        void (await client.publishAsync('t', text, { qos: 2 }));
      return { m1: () => publish('m1'), m2: () => publish('m2') };
    },
    async subscriber() {
      const got: string[] = [];
      const client = connect('S').on('message', (_, payload) => got.push(`${payload}`));
      await client.subscribeAsync('t', { qos: 2 });
      return { got };
    },
  },
});

export const aedes = spec(queue, {
  about: 'MQTT.js and aedes with QoS 2',
  properties: [
    atEnd('each message arrives', ({ subscriber }) => new Set(subscriber.got).size === 2),
    atEnd(
      'no message arrives twice',
      ({ subscriber: { got = [] } }) => new Set(got).size === got.length,
    ),
  ],
});
