import { isDeepStrictEqual } from 'node:util';
import { Map } from 'immutable';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  spec,
  system,
} from '../../../../checker/index.ts';

const NODES = processes('node', 3);
type State = { isUp: Map<ProcessId, boolean>; leader: ProcessId | null };

const bully = system({
  name: 'order-after-restart',
  define: () =>
    behaviour<State>(
      { isUp: Map(NODES.map((id) => [id, true])), leader: null },
      {
        fail: forEach(
          NODES,
          ({ isUp }, id) => isUp.get(id)! && { isUp: isUp.set(id, false), leader: null },
        ),
        elect: ({ isUp }) =>
          !isDeepStrictEqual(isUp, Map()) && { leader: isUp.keyOf(true) ?? null },
      },
    ),
});

export const orderAfterRestart = spec(bully, {
  about: 'the first node that is up leads',
  properties: [
    invariant('the leader is up', ({ isUp, leader }) => leader === null || isUp.get(leader)!),
  ],
});
