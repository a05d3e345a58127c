import { Map } from 'immutable';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';

interface Thread {
  readonly at: 'start' | 'read' | 'done';
  readonly seen: number;
}

interface Memory {
  readonly counter: number;
  readonly threads: Map<ProcessId, Thread>;
}

const ids = processes('thread', 2);

/** Two threads that count: each reads the counter, and then writes the next number. */
const counting = system({
  name: 'counting',
  define: () =>
    behaviour<Memory>(
      { counter: 5, threads: Map(ids.map((id) => [id, { at: 'start', seen: 0 }])) },
      {
        read: forEach(
          ids,
          ({ counter, threads }, self) =>
            threads.get(self)?.at === 'start' && {
              threads: threads.set(self, { at: 'read', seen: counter }),
            },
        ),
        write: forEach(ids, ({ threads }, self) => {
          const { at, seen } = threads.get(self)!;
          return (
            at === 'read' && { counter: seen + 1, threads: threads.set(self, { at: 'done', seen }) }
          );
        }),
      },
    ),
});

export const countingSpec: Spec = spec(counting, {
  about: 'no count is lost',
  properties: [
    invariant(
      'no count is lost',
      ({ counter, threads }) => counter === 7 || threads.some(({ at }) => at !== 'done'),
    ),
  ],
});
