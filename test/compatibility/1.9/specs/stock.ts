import { behaviour, invariant, type Spec, spec, system } from '../checker/index.ts';

type Shelves = { front: { items: number }; back: { items: number } };

const model = system({
  name: 'stock',
  parameters: { takesFromBack: true },
  define: ({ takesFromBack }) =>
    behaviour<{ shelves: Shelves }>(
      { shelves: { front: { items: 2 }, back: { items: 2 } } },
      {
        refill: ({ shelves }) => {
          if (shelves.back.items === 0) return false;
          const next = structuredClone(shelves);
          next.front.items++;
          if (takesFromBack) next.back.items--;
          return { shelves: next };
        },
      },
    ),
});

const KEPT = 'no item appears or vanishes';

export const stockSpec: Spec = spec(model, {
  about: 'an action that changes a structured clone of two equal parts',
  properties: [invariant(KEPT, ({ shelves }) => shelves.front.items + shelves.back.items === 4)],
  variants: { 'copies-items': { set: { takesFromBack: false }, violates: KEPT } },
});
