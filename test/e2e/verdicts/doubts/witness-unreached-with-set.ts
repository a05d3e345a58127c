// With two nodes, the quorum of three is out of reach, so nothing is tested.

import {
  behaviour,
  integer,
  invariant,
  reachable,
  spec,
  system,
} from '../../../../checker/index.ts';

const model = system({
  name: 'quorum',
  parameters: { nodes: integer(3, { from: 1, to: 5 }) },
  define: ({ nodes }) =>
    behaviour({ votes: 0 }, { vote: (s) => s.votes < nodes && { votes: s.votes + 1 } }),
});

export const witnessUnreachedWithSet = spec(model, {
  about: 'a quorum forms',
  properties: [
    invariant('few votes', ({ votes }) => votes <= 5),
    reachable('a quorum', ({ votes }) => votes >= 3),
  ],
});
