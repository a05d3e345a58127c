// The bound on open files equals the limit that the invariant states.
import { atMostOverall, behaviour, invariant, spec, system } from 'holds';

const model = system({
  name: 'files',
  define: () =>
    behaviour(
      { open: 0 },
      {
        open: (s) => s.open <= 2 && { open: s.open + 1 },
        close: (s) => s.open > 0 && { open: s.open - 1 },
      },
    ),
});

export const filesSpec = spec(model, {
  about: 'files',
  bounds: { files: atMostOverall(2, ({ open }) => open) },
  properties: [invariant('two files at most', ({ open }) => open <= 2)],
});
