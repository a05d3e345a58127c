// A list that grows, and that exists in only one phase.

import { each, invariant, spec, vocabulary } from '../../../../../checker/index.ts';

type Writer = { phase: 'idle' } | { phase: 'open'; batch: readonly string[] };
const { role, protocol, step } = vocabulary<never, 'writer'>();

const writer = role<Writer>({
  initial: () => ({ phase: 'idle' }),
  actions: {
    open: (me) => me.phase === 'idle' && step({ phase: 'open', batch: [] }),
    append: (me) => me.phase === 'open' && step({ ...me, batch: [...me.batch, 'row'] }),
    flush: (me) => me.phase === 'open' && step({ phase: 'idle' }),
  },
});

const roles = () => ({ writer: { count: 2, symmetric: true, role: writer } });
export const optionalBatch = spec(protocol({ name: 'optional-batch', roles }), {
  about: 'writers fill batches without a limit',
  properties: [
    invariant(
      'only rows',
      each('writer', (me) => me.phase === 'idle' || !me.batch.includes('')),
    ),
  ],
});
