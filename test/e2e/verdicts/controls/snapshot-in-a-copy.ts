// A correct reducer stores one object in two places of a copy, and never changes it afterwards.

import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

type State = { live: { version: number }; saved: { version: number } };
const edit = (state: State, change: (copy: State) => void) => {
  const copy = structuredClone(state);
  change(copy);
  return copy;
};
const model = system({
  name: 'snapshots',
  define: () =>
    behaviour<State>(
      { live: { version: 0 }, saved: { version: 0 } },
      {
        deploy: (s) =>
          s.live.version < 3 &&
          edit(s, (d) => {
            d.live = { version: d.live.version + 1 };
          }),
        save: (s) =>
          edit(s, (d) => {
            d.saved = d.live;
          }),
      },
    ),
});

export const snapshotInACopy = spec(model, {
  about: 'a snapshot is never newer',
  properties: [invariant('not newer', (s) => s.saved.version <= s.live.version)],
});
