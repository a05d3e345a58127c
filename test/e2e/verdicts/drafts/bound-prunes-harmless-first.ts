// The bound prunes many harmless steps, and one that writes a job to the journal twice.
import { atMostOverall, behaviour, forEach, invariant, spec, system } from 'holds';

const model = system({
  name: 'journal',
  define: () =>
    behaviour(
      { journal: [] as number[], at: ['new', 'new', 'new', 'new', 'new'] },
      {
        write: forEach(
          [0, 1, 2, 3, 4],
          (s, j) =>
            s.at[j] === 'new' && { journal: [...s.journal, j], at: s.at.with(j, 'written') },
        ),
        retry: (s) =>
          s.journal[0] === 2 &&
          s.journal[1] === 0 &&
          s.at[2] === 'written' && { at: s.at.with(2, 'retried') },
        // Only the last three entries are searched for a duplicate.
        rewrite: (s) =>
          s.at[2] === 'retried' && {
            journal: s.journal.slice(-3).includes(2) ? s.journal : [...s.journal, 2],
            at: s.at.with(2, 'done'),
          },
      },
    ),
});

export const journalSpec = spec(model, {
  about: 'journal',
  bounds: { entries: atMostOverall(4, ({ journal }) => journal.length) },
  properties: [
    invariant('no job is written twice', ({ journal }) => new Set(journal).size === journal.length),
  ],
});
