// The invariant names one process, and is true of all within the bound. One step beyond it, it is false.
import { atMost, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step } = vocabulary<never, 'worker'>();
const worker = role({ initial: () => 0, actions: { charge: (n) => step(n + 1) } });
const model = protocol({
  name: 'first-worker',
  roles: () => ({ worker: { count: 2, role: worker, symmetric: true } }),
});

export const firstWorkerSpec = spec(model, {
  about: 'a card is charged once',
  bounds: { charges: atMost(1, 'worker', (n) => n) },
  properties: [invariant('the first worker charges once', ({ worker }) => worker.first()! <= 1)],
});
