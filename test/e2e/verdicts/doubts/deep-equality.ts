// Two Maps with equal entries differ in their private fields, so the sets of votes never match.

import { isDeepStrictEqual } from 'node:util';
import { Map } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const model = system({
  name: 'matching-votes',
  define: () =>
    behaviour(
      { a: Map<string, number>(), b: Map<string, number>(), at: 0, commits: 0 },
      {
        fill: (s) => s.at === 0 && { a: Map({ x: 1 }), b: Map({ x: 1 }), at: 1 },
        commit: (s) =>
          s.at === 1 &&
          s.commits < 2 &&
          isDeepStrictEqual(s.a.merge({ y: 1 }), s.b.set('y', 1)) && { commits: s.commits + 1 },
      },
    ),
});

export const deepEquality = spec(model, {
  about: 'matching votes',
  properties: [invariant('one commit', ({ commits, at }) => at === 0 || commits <= 1)],
});
