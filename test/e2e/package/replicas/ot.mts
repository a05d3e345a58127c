// The Client and Server classes of ot.js, whose objects are copied. After a reconnection, a client sends its pending edit again.
import { integer, invariant, reachable, spec, vocabulary } from 'holds';
import { Client, Server, TextOperation } from 'ot';

type Edit = (string | number)[];
type Submit = { kind: 'submit'; revision: number; edit: Edit };
type Message = Submit | { kind: 'ack' } | { kind: 'remote'; edit: Edit };
type Network = { send(to: string, message: Submit): void };
const { mutableRole, protocol } = vocabulary<Message, 'server' | 'editor'>();

class Editor extends Client {
  text = 'x';
  edits = 0;
  reconnects = 0;
  readonly network: Network;

  constructor(network: Network) {
    super(0);
    this.network = network;
  }
  sendOperation(revision: number, edit: TextOperation) {
    this.network.send('server', { kind: 'submit', revision, edit: edit.toJSON() });
  }
  applyOperation(edit: TextOperation) {
    this.text = edit.apply(this.text);
  }
  type(edit: TextOperation) {
    this.edits++;
    this.applyOperation(edit);
    this.applyClient(edit);
  }
}

const server = mutableRole({
  initial: () => new Server('x'),
  on: {
    submit(s, { from, revision, edit }, { all, send }) {
      const applied = s.receiveOperation(revision, TextOperation.fromJSON(edit));
      for (const one of all('editor'))
        send(one, one === from ? { kind: 'ack' } : { kind: 'remote', edit: applied.toJSON() });
    },
  },
});

const editor = (edits: number, reconnects: number) =>
  mutableRole({
    initial: (context) => new Editor(context),
    actions: {
      insert(e, { self, all, choose, when }) {
        when(e.edits < edits);
        const at = choose([0, e.text.length]);
        const letter = 'abcd'.charAt(2 * all('editor').indexOf(self) + e.edits);
        e.type(
          new TextOperation()
            .retain(at)
            .insert(letter)
            .retain(e.text.length - at),
        );
      },
      remove(e, { when }) {
        when(e.edits < edits && e.text !== '');
        e.type(new TextOperation().delete(1).retain(e.text.length - 1));
      },
      reconnect(e, { when }) {
        when(e.reconnects++ < reconnects);
        e.serverReconnect();
      },
    },
    on: {
      ack: (e) => e.serverAck(),
      remote: (e, { edit }) => e.applyServer(TextOperation.fromJSON(edit)),
    },
  });

export const ot = spec(
  protocol({
    name: 'ot',
    parameters: {
      edits: integer(2, { from: 1, to: 2 }),
      reconnects: integer(0, { from: 0, to: 1 }),
    },
    roles: ({ edits, reconnects }) => ({
      server: { count: 1, role: server },
      editor: { count: 2, role: editor(edits, reconnects) },
    }),
  }),
  {
    about: 'the editors of ot.js converge',
    network: 'fifo',
    properties: [
      invariant(
        'all agree when the network is quiet',
        ({ server, editor }, { inFlight }) =>
          !inFlight.isEmpty() ||
          server.every(({ document }) => editor.every(({ text }) => text === document)),
      ),
      invariant('no letter appears twice', ({ server }) =>
        server.every(({ document }) => new Set(document).size === document.length),
      ),
      reachable('both have inserted', ({ server }) =>
        server.some(({ document }) => document.length > 2),
      ),
    ],
    variants: { reconnects: { set: { reconnects: 1 }, violates: 'no letter appears twice' } },
  },
);
