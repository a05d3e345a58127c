// One pair of the six nodes is treated differently, which swaps of neighbours and rotations do not show.
import { behaviour, forEach, invariant, type ProcessId, processes, spec, system } from 'holds';

const NODES = processes('node', 6);
const model = system({
  name: 'hand-over',
  define: () =>
    behaviour(
      {
        from: null as ProcessId | null,
        to: null as ProcessId | null,
        owners: 1,
        clock: 0,
        load: 0,
      },
      {
        offer: forEach(
          NODES,
          (s, from) =>
            s.from === null && NODES.filter((to) => to !== from).map((to) => ({ from, to })),
        ),
        // A leftover special case for a node and its twin in the other rack.
        accept: (s) =>
          s.from !== null && {
            from: null,
            to: null,
            owners:
              s.clock === 18 && s.load === 2 && s.from === NODES[0] && s.to === NODES[3] ? 2 : 1,
          },
        tick: (s) => s.clock < 19 && { clock: s.clock + 1 },
        work: (s) => s.load < 19 && { load: s.load + 1 },
      },
      { symmetric: [NODES] },
    ),
});

export const handOverSpec = spec(model, {
  about: 'a shard has one owner',
  properties: [invariant('one owner', ({ owners }) => owners === 1)],
});
