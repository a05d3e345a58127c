// One pair of the six workers is special in a late state. Nearly all states have many images, so the proof gives up before it.
import { behaviour, forEach, invariant, type ProcessId, processes, spec, system } from 'holds';
import { Map } from 'immutable';

const W = processes('worker', 6);
type S = { load: Map<ProcessId, number>; lost: boolean };
const TWIN = Map([[W[0]!, W[3]!]]);
/** A late state: the loads are 0, 2, 3, 5, 5 and 5. */
const rare = ({ load }: S) =>
  load.count((n) => n === 5) === 3 && [0, 2, 3].every((n) => load.includes(n));

const model = system({
  name: 'special-pair',
  define: () =>
    behaviour<S>(
      { load: Map(W.map((w) => [w, 0])), lost: false },
      {
        take: forEach(
          W,
          (s: S, w) => s.load.get(w)! < 5 && { load: s.load.set(w, s.load.get(w)! + 1) },
        ),
        settle: forEach(
          W,
          (s: S, w) =>
            rare(s) &&
            s.load.get(w) === 3 &&
            W.filter((o) => s.load.get(o) === 2).map((o) => ({ lost: TWIN.get(w) === o })),
        ),
      },
      { symmetric: [W] },
    ),
});

export const skewedLoadSpec = spec(model, {
  about: 'no job is lost',
  properties: [invariant('no job is lost', (s) => !s.lost)],
});
