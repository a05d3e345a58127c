// A correct semaphore with six symmetric workers. Its 672 states are too many to try every permutation in each.
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  reachable,
  spec,
  system,
} from 'holds';
import { Map } from 'immutable';

const WORKERS = processes('worker', 6);

interface State {
  readonly at: Map<ProcessId, 'idle' | 'waiting' | 'inside'>;
  readonly jobs: Map<ProcessId, number>;
  readonly permits: number;
}

const model = system({
  name: 'semaphore',
  define: () =>
    behaviour<State>(
      {
        at: Map(WORKERS.map((id) => [id, 'idle'])),
        jobs: Map(WORKERS.map((id) => [id, 0])),
        permits: 2,
      },
      {
        ask: forEach(
          WORKERS,
          ({ at, jobs }, id) =>
            at.get(id) === 'idle' && jobs.get(id, 0) < 2 && { at: at.set(id, 'waiting') },
        ),
        take: forEach(
          WORKERS,
          ({ at, permits }, id) =>
            at.get(id) === 'waiting' &&
            permits > 0 && { at: at.set(id, 'inside'), permits: permits - 1 },
        ),
        give: forEach(
          WORKERS,
          ({ at, jobs, permits }, id) =>
            at.get(id) === 'inside' && {
              at: at.set(id, 'idle'),
              jobs: jobs.set(id, jobs.get(id, 0) + 1),
              permits: permits + 1,
            },
        ),
      },
      { symmetric: [WORKERS] },
    ),
});

export const semaphoreSpec = spec(model, {
  about: 'at most two workers are inside',
  properties: [
    invariant('at most two are inside', ({ at }) => at.count((one) => one === 'inside') <= 2),
    reachable('two are inside', ({ permits }) => permits === 0),
  ],
});
