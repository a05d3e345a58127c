// A device that suspects its connection calls reconnect(), and must then be online again.
import { createServer } from 'node:net';
import { Aedes } from 'aedes';
import { atEnd, inEveryOrder, spec } from 'holds';
import mqtt from 'mqtt';
import { describe } from './mqtt-text.mts';

const sensor = inEveryOrder({
  name: 'mqtt',
  network: { describe, silentBreaks: false },
  tasks: {
    async broker() {
      const broker = await Aedes.createBroker();
      createServer((socket) => broker.handle(socket)).listen(1883);
    },
    device() {
      const client = mqtt.connect('mqtt://broker.invalid:1883', { clientId: 'D', clean: false });
      client.on('error', () => {});
      return {
        get state() {
          return client.disconnecting ? 'disconnecting' : client.connected ? 'online' : 'offline';
        },
        publish: () => void client.publish('t', 'm', { qos: 1 }, () => {}),
        reconnect: () => void (client.connected && client.reconnect()),
      };
    },
  },
});

export const mqttSpec = spec(sensor, {
  about: 'MQTT.js with reconnect()',
  faults: { disconnect: 1 },
  properties: [atEnd('the device is online', ({ device }) => device.state === 'online')],
});
