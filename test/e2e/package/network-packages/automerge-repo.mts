// A client of automerge-repo must survive a broken connection, and end with the server's document.
import { type AutomergeUrl, type DocHandle, Repo } from '@automerge/automerge-repo';
import {
  WebSocketClientAdapter,
  WebSocketServerAdapter,
} from '@automerge/automerge-repo-network-websocket';
import { atEnd, inEveryOrder, spec } from 'holds';
import { WebSocketServer } from 'ws';

type Notes = Record<string, boolean>;

/** The client's user has been given the address of the document. */
let url: AutomergeUrl;

const reader = (handle: DocHandle<Notes>) => ({
  get keys() {
    return Object.keys(handle.doc()).sort();
  },
});

const KINDS = /join|peer|sync|request|doc-unavailable|leave/;

const notes = inEveryOrder({
  name: 'automerge-repo',
  network: { describe: (bytes) => KINDS.exec(Buffer.from(bytes).toString('latin1'))?.[0] },
  tasks: {
    server() {
      const adapter = new WebSocketServerAdapter(new WebSocketServer({ port: 3000 }));
      const handle = new Repo({ network: [adapter] }).create<Notes>({});
      url = handle.url;
      const edit = () =>
        handle.change((notes) => {
          notes['server'] = true;
        });
      return Object.assign(reader(handle), { edit });
    },
    async client() {
      const adapter = new WebSocketClientAdapter('ws://server.invalid:3000');
      return reader(await new Repo({ network: [adapter] }).find<Notes>(url));
    },
  },
});

export const automergeRepo = spec(notes, {
  about: 'a server and a client of automerge-repo',
  faults: { disconnect: 1 },
  properties: [
    atEnd('the documents agree', ({ server, client }) => `${server.keys}` === `${client.keys}`),
  ],
});
