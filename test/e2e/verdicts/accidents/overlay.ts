import { Set } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const model = system({
  name: 'overlay',
  define: () =>
    behaviour(
      { db: { seen: Set<number>(), n: 0 } },
      { add: ({ db }) => db.n < 3 && { db: { seen: db.seen.add(db.n), n: db.n + 1 } } },
    ),
});
export const overlay = spec(model, {
  about: 'an object inherits from a part of the state',
  properties: [
    invariant('within the limit', ({ db }) => {
      const context = Object.assign(Object.create(db), { limit: 3 });
      return context.n < context.limit;
    }),
  ],
});
