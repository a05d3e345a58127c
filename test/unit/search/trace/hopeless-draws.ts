import {
  anyStep,
  eventually,
  integer,
  randomTicks,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

const { role, protocol, step, start, stop } = vocabulary<never, 'worker', 'work' | 'limit'>();

/** The work takes 28 to 38 ticks and counts only within 20, so every draw fails. */
const attempt = [start('work', randomTicks(28, 38)), start('limit', 20)];

const worker = role<'trying' | 'overdue' | 'done'>({
  initial: () => step('trying', attempt),
  timers: {
    limit: () => step('overdue'),
    work: (at) => (at === 'trying' ? step('done', stop('limit')) : step('trying', attempt)),
  },
});

const model = protocol({
  name: 'hopeless-draws',
  parameters: { lucky: false, workers: integer(2, { from: 1, to: 3 }) },
  roles: ({ workers }) => ({ worker: { count: workers, role: worker } }),
});

export const hopeless = spec(model, {
  about: 'slow work finishes',
  synchronous: true,
  properties: ({ lucky }) => [
    eventually('one finishes', ({ worker }) => worker.includes('done'), {
      fairness: weak(anyStep, 'tick'),
      ...(lucky && { probability: 1 }),
    }),
  ],
});
