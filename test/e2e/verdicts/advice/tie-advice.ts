// Two replicas are equally far, and the monitor promotes whichever comes first.

import { Map } from 'immutable';
import { invariant, type ProcessId, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'position'; at: number } | { kind: 'promote' },
  'monitor' | 'replica'
>();
const replica = role<boolean>({
  initial: () => step(false, send('monitor', { kind: 'position', at: 1 })),
  on: { promote: () => step(true) },
});
const monitor = (sorted: boolean) =>
  role<Map<ProcessId, number>>({
    initial: () => Map(),
    on: { position: (known, { from, at }) => step(known.set(from, at)) },
    actions: {
      promote: (known) => {
        const entries = sorted ? known.entrySeq().sortBy(([id]) => id) : known.entrySeq();
        return (
          known.size === 2 &&
          step(Map(), send(entries.maxBy(([, at]) => at)![0], { kind: 'promote' }))
        );
      },
    },
  });
const model = protocol({
  name: 'tie',
  parameters: { sorted: false },
  roles: ({ sorted }) => ({
    monitor: { count: 1, role: monitor(sorted) },
    replica: { count: 2, role: replica },
  }),
});
export const tieAdvice = spec(model, {
  about: 'the furthest replica is promoted',
  properties: [invariant('one primary', ({ replica }) => replica.count((leads) => leads) <= 1)],
});
