import { each, invariant, reachable, spec, vocabulary } from 'holds';
import * as Y from 'yjs';

const { mutableRole, protocol } = vocabulary<{ kind: 'update'; bytes: Uint8Array }, 'peer'>();

const peer = mutableRole({
  replay: true,
  initial({ self, peers, sendAll }) {
    const doc = new Y.Doc();
    const map = doc.getMap<string>('settings');
    doc.clientID = 9; // Both peers begin with the same edit.
    map.set('colour', 'none');
    doc.clientID = Number(`${self}`.at(-1));
    doc.on('update', (bytes, origin) => {
      if (origin !== 'network') sendAll(peers, { kind: 'update', bytes });
    });
    return { doc, map, edits: 0 };
  },
  view: ({ map }) => ({ colour: map.get('colour') }),
  actions: {
    edit(p, { self, when }) {
      when(p.edits++ < 2);
      p.map.set('colour', `edit ${p.edits} of ${self}`);
    },
  },
  on: { update: ({ doc }, { bytes }) => Y.applyUpdate(doc, bytes, 'network') },
});

export const yjs = spec(
  protocol({ name: 'yjs', roles: () => ({ peer: { count: 2, role: peer } }) }),
  {
    about: 'two Yjs documents exchange updates',
    network: 'fifo',
    properties: [
      invariant(
        'no key disappears',
        each('peer', ({ colour }) => colour !== undefined),
      ),
      invariant(
        'the peers agree when the network is quiet',
        ({ peer }, { inFlight }) =>
          !inFlight.isEmpty() || peer.map(({ colour }) => colour).toSet().size === 1,
      ),
      reachable('an edit spreads', ({ peer }) => peer.every(({ colour }) => colour !== 'none')),
    ],
    variants: { reordered: { set: { network: 'unordered' }, violates: 'no key disappears' } },
  },
);
