import { List } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';

const entry = () => ({ a: List([{ b: 1 }]) });

const log = system({
  name: 'new-object-with-a-list',
  define: () =>
    behaviour(
      { seen: [] as object[] },
      { add: ({ seen }) => seen.length < 1 && { seen: [entry()] } },
    ),
});

/** Comparing the entries by value would miss too, because of the plain object in the List. */
export const newObjectWithAList = spec(log, {
  about: 'a lookup',
  properties: [invariant('never seen', ({ seen }) => !seen.includes(entry()))],
});
