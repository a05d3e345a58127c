// A correct ring buffer that checks itself with assertions, so it has no property.

import assert from 'node:assert';
import { behaviour, spec, system } from '../../../../checker/index.ts';

const model = system({
  name: 'ring-buffer',
  define: () =>
    behaviour(
      { head: 0, tail: 0, size: 0 },
      {
        put: (s) => {
          if (s.size === 3) return false;
          assert.equal((s.head + s.size) % 3, s.tail);
          return { tail: (s.tail + 1) % 3, size: s.size + 1 };
        },
        take: (s) => s.size > 0 && { head: (s.head + 1) % 3, size: s.size - 1 },
      },
    ),
});

export const onlyAsserts = spec(model, { about: 'the indices agree', properties: [] });
