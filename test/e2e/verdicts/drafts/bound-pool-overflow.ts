// Seven workers check a pool and then connect. It overflows only if all seven race, and the bound prunes that step.
import { atMostOverall, behaviour, forEach, invariant, spec, system } from 'holds';

const SIZE = 6;
const workers = [0, 1, 2, 3, 4, 5, 6];
type State = { open: number; at: string[] };
const move = (s: State, w: number, from: string, to: string, opened = 0) =>
  s.at[w] === from && { at: s.at.with(w, to), open: s.open + opened };

const pool = system({
  name: 'pool-overflow',
  define: () =>
    behaviour<State>(
      { open: 0, at: workers.map(() => 'idle') },
      {
        parse: forEach(workers, (s, w) => move(s, w, 'idle', 'parsed')),
        look: forEach(workers, (s, w) => s.open < SIZE && move(s, w, 'parsed', 'saw room')),
        connect: forEach(workers, (s, w) => move(s, w, 'saw room', 'connected', 1)),
        close: forEach(workers, (s, w) => move(s, w, 'connected', 'done', -1)),
      },
    ),
});

export const poolSpec = spec(pool, {
  about: 'a connection pool',
  bounds: { open: atMostOverall(SIZE, ({ open }) => open) },
  properties: [invariant('the pool keeps its size', ({ open }) => open <= SIZE)],
});
