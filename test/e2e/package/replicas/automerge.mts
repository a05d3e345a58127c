// The sync protocol of Automerge. A document lives in WebAssembly, so the state holds its saved bytes and the sync state.
import * as A from '@automerge/automerge';
import { eventuallyAlways, integer, invariant, reachable, spec, vocabulary, weak } from 'holds';

type Doc = A.Doc<Record<string, number>>;
const { mutableRole, protocol } = vocabulary<{ kind: 'sync'; bytes: Uint8Array }, 'peer'>();

class Replica {
  saved: Uint8Array = new Uint8Array();
  sync = A.initSyncState();
  keys: string[] = [];
  edits = 0;
  readonly actor: string;
  readonly send: (bytes: Uint8Array) => void;

  constructor(actor: string, send: (bytes: Uint8Array) => void) {
    this.actor = actor;
    this.send = send;
  }

  /** Runs one operation on the document, and then sends whatever the protocol has to say. */
  update(operation: (doc: Doc) => Doc) {
    const doc = operation(A.load(this.saved, { actor: this.actor }));
    const [sync, bytes] = A.generateSyncMessage(doc, this.sync);
    [this.saved, this.sync, this.keys] = [A.save(doc), sync, Object.keys(doc).sort()];
    A.free(doc);
    if (bytes) this.send(bytes);
  }
}

const peer = (edits: number, values: number) =>
  mutableRole({
    initial: ({ self, peers, sendAll }) =>
      new Replica(`0${`${self}`.at(-1)}`, (bytes) => sendAll(peers, { kind: 'sync', bytes })),
    view: ({ keys }) => ({ keys: keys.join() }),
    actions: {
      edit(r, { choose, when }) {
        when(r.edits++ < edits);
        // Some values give a hash that is a false positive in the other peer's Bloom filter.
        const value = r.actor === '02' && r.edits === 1 ? choose([...Array(values).keys()]) : 0;
        r.update((doc) =>
          A.change(doc, { time: 0 }, (d) => {
            d[`${r.actor}.${r.edits}`] = value;
          }),
        );
      },
    },
    on: {
      sync: (r, { bytes }) =>
        r.update((before) => {
          const [doc, sync] = A.receiveSyncMessage(before, r.sync, bytes);
          r.sync = sync;
          return doc;
        }),
    },
  });

export const automerge = spec(
  protocol({
    name: 'automerge',
    parameters: { edits: integer(1, { from: 1, to: 3 }), values: integer(1, { from: 1, to: 300 }) },
    roles: ({ edits, values }) => ({ peer: { count: 2, role: peer(edits, values) } }),
  }),
  {
    about: 'two Automerge documents synchronise',
    network: 'fifo',
    properties: [
      eventuallyAlways('the exchange ends', (_, { inFlight }) => inFlight.isEmpty(), {
        fairness: weak('deliver'),
      }),
      invariant(
        'the documents agree when the network is quiet',
        ({ peer }, { faults, inFlight }) =>
          faults.loss > 0 || !inFlight.isEmpty() || peer.map(({ keys }) => keys).toSet().size === 1,
      ),
      reachable('both have both edits', ({ peer }) =>
        peer.every(({ keys }) => keys.includes('01.1') && keys.includes('02.1')),
      ),
    ],
    variants: { 'lost-message': { set: { loss: 1 }, violates: 'the exchange ends' } },
  },
);
