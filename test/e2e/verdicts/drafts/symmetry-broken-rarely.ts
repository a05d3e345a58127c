// The model declares its workers interchangeable, but treats the first one specially in a rare state.
import { behaviour, forEach, invariant, type ProcessId, processes, spec, system } from 'holds';
import { Map } from 'immutable';

const workers = processes('worker', 5);
const model = system({
  name: 'bonus',
  define: () =>
    behaviour(
      { done: Map(workers.map((worker): [ProcessId, number] => [worker, 0])), paid: 0 },
      {
        work: forEach(
          workers,
          ({ done }, worker) =>
            done.get(worker)! < 11 && { done: done.update(worker, (n) => n! + 1) },
        ),
        pay: forEach(
          workers,
          ({ done, paid }, worker) =>
            paid === 0 &&
            done.get(worker) === 11 &&
            done.reduce((a, b) => a + b, 0) <= 45 && {
              paid: worker === workers[0] && done.count((n) => n === 8) === 4 ? 2 : 1,
            },
        ),
      },
      { symmetric: [workers] },
    ),
});

export const bonusSpec = spec(model, {
  about: 'a bonus is paid once',
  properties: [invariant('paid once', ({ paid }) => paid <= 1)],
});
