// A tab that goes offline and online again must save its edits.
import { HocuspocusProvider, HocuspocusProviderWebsocket } from '@hocuspocus/provider';
import { Server } from '@hocuspocus/server';
import { atEnd, inEveryOrder, spec } from 'holds';
import { WebSocket } from 'ws';

const editor = inEveryOrder({
  name: 'hocuspocus',
  network: true,
  tasks: {
    async server() {
      const hocuspocus = await new Server({ port: 1234, quiet: true }).listen();
      return {
        get text() {
          return `${hocuspocus.documents.get('notes')?.getText() ?? ''}`;
        },
      };
    },
    tab() {
      const url = 'ws://server.invalid:1234';
      const socket = new HocuspocusProviderWebsocket({ url, WebSocketPolyfill: WebSocket });
      const provider = new HocuspocusProvider({ websocketProvider: socket, name: 'notes' });
      provider.attach();
      const tab = {
        isWanted: true,
        offline() {
          tab.isWanted = false;
          socket.disconnect();
        },
        online() {
          tab.isWanted = true;
          void socket.connect();
        },
        type: () => provider.document.getText().insert(0, 'x'),
      };
      return tab;
    },
  },
});

export const hocuspocus = spec(editor, {
  about: 'a Hocuspocus provider that goes offline and online',
  properties: [
    atEnd(
      'a tab that is online saves its edit',
      ({ server, tab }) => !tab.isWanted || server.text === 'x',
    ),
  ],
});
