import { atEnd, inEveryOrder, postgres, type Spec, spec } from '../checker/index.ts';
import { counter } from '../src/counter.ts';

const model = inEveryOrder({
  name: 'counter',
  parameters: { keepsNewest: true },
  world: { db: postgres(process.env['DATABASE_URL']) },
  tasks: { server: (_, { keepsNewest }) => counter(keepsNewest) },
});

const FRESH = 'the cache is fresh';

export const counterSpec: Spec = spec(model, {
  about: 'a schedule with a slow reply',
  properties: [atEnd(FRESH, ({ server }) => server.cached === 1)],
  variants: { overwrites: { set: { keepsNewest: false }, violates: FRESH } },
});
