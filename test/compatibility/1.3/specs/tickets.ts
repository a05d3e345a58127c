import {
  behaviour,
  forEach,
  integer,
  invariant,
  reachable,
  type Spec,
  spec,
  system,
} from '../checker/index.ts';

type State = {
  readonly at: readonly ('idle' | 'read' | 'done')[];
  readonly seen: readonly number[];
  readonly sold: readonly { readonly buyer: number; readonly ticket: number }[];
};

const model = system({
  name: 'tickets',
  parameters: { buyers: integer(5, { from: 2, to: 8 }), compares: true },
  define: ({ buyers, compares }) => {
    const ids = Array.from({ length: buyers }, (_, id) => id);
    return behaviour<State>(
      { at: ids.map(() => 'idle'), seen: ids.map(() => 0), sold: [] },
      {
        read: forEach(
          ids,
          ({ at, seen, sold }, id) =>
            at[id] === 'idle' && { at: at.with(id, 'read'), seen: seen.with(id, sold.length) },
        ),
        buy: forEach(ids, ({ at, seen, sold }, id) => {
          if (at[id] !== 'read') return false;
          const ticket = seen[id] ?? 0;
          if (compares && ticket !== sold.length) return { at: at.with(id, 'idle') };
          return { at: at.with(id, 'done'), sold: [...sold, { buyer: id, ticket }] };
        }),
      },
    );
  },
});

const UNIQUE = 'no ticket is sold twice';

export const ticketsSpec: Spec = spec(model, {
  about: 'buyers take numbered tickets, with the state in plain arrays',
  properties: [
    invariant(UNIQUE, ({ sold }) => new Set(sold.map(({ ticket }) => ticket)).size === sold.length),
    reachable('every buyer has a ticket', ({ at }) => at.every((place) => place === 'done')),
  ],
  normalRun: 'every buyer has a ticket',
  variants: {
    'never-compares': { set: { compares: false }, violates: UNIQUE },
    seeded: {
      set: { compares: false, buyers: 8 },
      violates: UNIQUE,
      search: { strategy: 'guided', seed: 3, maxStates: 5000 },
    },
  },
});
