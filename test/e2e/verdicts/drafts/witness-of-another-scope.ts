// A pool of connections. With `reconnects`, it may never close.
import { behaviour, integer, system } from 'holds';

export const pool = system({
  name: 'pool',
  parameters: { size: integer(1, { from: 1, to: 2 }), reconnects: false },
  define: ({ size, reconnects }) =>
    behaviour(
      { open: 0, opened: 0, closed: false },
      {
        connect: ({ open, opened, closed }) =>
          !closed &&
          open < size &&
          (reconnects ? { open: open + 1 } : opened < 2 && { open: open + 1, opened: opened + 1 }),
        drop: ({ open }) => open > 0 && { open: open - 1 },
        close: ({ open }) => open === 0 && { closed: true },
      },
    ),
});
