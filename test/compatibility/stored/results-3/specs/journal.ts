import { each, integer, invariant, reachable, type Spec, some, spec, vocabulary } from 'holds';

const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'store'>();

// The parameter `diskLoss` and the action `tornWrite` are the model's own.
const store = (entries: number, diskLoss: number) =>
  role<{ readonly written: number; readonly committed: number }>({
    initial: () => ({ written: 0, committed: 0 }),
    durable: ['written', 'committed'],
    actions: {
      append: (me) => me.written < entries && step({ ...me, written: me.written + 1 }),
      commit: (me) => me.committed < me.written && step({ ...me, committed: me.written }),
      tornWrite: (me) =>
        me.written > Math.max(0, me.committed - diskLoss) &&
        step({ ...me, written: me.written - 1 }),
    },
  });

const journal = protocol({
  name: 'journal',
  parameters: {
    entries: integer(2, { from: 1, to: 60 }),
    stores: integer(2, { from: 1, to: 3 }),
    diskLoss: integer(0, { from: 0, to: 1 }),
  },
  roles: ({ entries, stores, diskLoss }) => ({
    store: { count: stores, symmetric: true, role: store(entries, diskLoss) },
  }),
});

export const journalSpec: Spec = spec(journal, {
  about: 'a journal loses only uncommitted entries',
  properties: [
    invariant(
      'committed entries are kept',
      each('store', ({ written, committed }) => committed <= written),
    ),
    reachable(
      'an entry is committed',
      some('store', ({ committed }) => committed > 0),
    ),
  ],
  scopes: { 'no faults': {}, 'a crash': { crash: 1, restart: 1 } },
  variants: { 'loses-one': { set: { diskLoss: 1 }, violates: 'committed entries are kept' } },
});
