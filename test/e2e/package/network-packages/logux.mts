// A client and a server of Logux must each apply every action once.
import {
  ClientNode,
  Log,
  MemoryStore,
  Reconnect,
  ServerConnection,
  ServerNode,
  WsConnection,
} from '@logux/core';
import { atEnd, inEveryOrder, spec } from 'holds';
import { WebSocket, WebSocketServer } from 'ws';

function open(nodeId: string) {
  const log = new Log({ nodeId, store: new MemoryStore() });
  const seen: string[] = [];
  log.on('add', ({ type }) => seen.push(type));
  const add = async () => void (await log.add({ type: nodeId }, { reasons: ['keep'] }));
  return { log, view: { seen, add } };
}

const logs = inEveryOrder({
  name: 'logux',
  network: true,
  tasks: {
    server() {
      const { log, view } = open('server');
      new WebSocketServer({ port: 3000 }).on('connection', (socket) =>
        new ServerNode('server', log, new ServerConnection(socket)).catch(() => {}),
      );
      return view;
    },
    async client() {
      const { log, view } = open('client');
      const connection = new Reconnect(new WsConnection('ws://server.invalid:3000', WebSocket));
      new ClientNode('client', log, connection).catch(() => {});
      await connection.connect();
      return view;
    },
  },
});

export const logux = spec(logs, {
  about: 'a client and a server of Logux',
  properties: [
    atEnd('no action is applied twice', ({ server, client }) =>
      [server, client].every(({ seen = [] }) => new Set(seen).size === seen.length),
    ),
  ],
});
