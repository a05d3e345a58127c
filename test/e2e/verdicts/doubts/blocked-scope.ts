// In the large scope no broadcast fits, so nothing happens there.

import {
  each,
  integer,
  invariant,
  messagesInFlight,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'claim' }, 'node'>();
const node = role({
  initial: () => ({ began: false, heard: 0 }),
  actions: {
    begin: (me, { peers }) =>
      !me.began && step({ ...me, began: true }, sendAll(peers, { kind: 'claim' })),
  },
  on: { claim: (me) => step({ ...me, heard: me.heard + 1 }) },
});
const model = protocol({
  name: 'claims',
  parameters: { nodes: integer(2, { from: 2, to: 5 }) },
  roles: ({ nodes }) => ({ node: { count: nodes, role: node } }),
});

export const blockedScope = spec(model, {
  about: 'a broadcast',
  bounds: { inFlight: messagesInFlight(2) },
  scopes: { small: { nodes: 2 }, large: { nodes: 4 } },
  properties: [
    invariant(
      'one claim at most',
      each('node', ({ heard }) => heard <= 1),
    ),
  ],
});
