import { behaviour, forEach, invariant, processes, type ProcessId, reachable, spec, system } from 'holds';
import { Map } from 'immutable';

type Writer = { at: 'putting' | 'reading' | 'done'; slot: number };
type State = {
  log: Map<number, ProcessId>;
  pending: Map<ProcessId, number>;
  writers: Map<ProcessId, Writer>;
};
const ids = processes('writer', 2);
const START: Writer = { at: 'putting', slot: 0 };
const initial: State = {
  log: Map(),
  pending: Map(),
  writers: Map(ids.map((id) => [id, START])),
};

const append = system({
  name: 'append',
  define: () =>
    behaviour<State>(initial, {
      read: forEach(ids, ({ log, writers }, id) => {
        const { at, slot } = writers.get(id, START);
        const next: Writer = log.get(slot) === id ? { at: 'done', slot } : { at: 'putting', slot: slot + 1 };
        return at === 'reading' && { writers: writers.set(id, next) };
      }),
      timeOut: forEach(ids, ({ pending, writers }, id) => {
        const { at, slot } = writers.get(id, START);
        return at === 'putting' && !pending.has(id) && { pending: pending.set(id, slot) };
      }),
      arriveLate: forEach(ids, ({ pending, log }, id) => {
        const slot = pending.get(id);
        return slot !== undefined && { pending: pending.delete(id), log: log.set(slot, log.get(slot, id)) };
      }),
      put: forEach(ids, ({ log, writers }, id) => {
        const { at, slot } = writers.get(id, START);
        if (at !== 'putting') return false;
        if (log.has(slot)) return { writers: writers.set(id, { at: 'reading', slot }) };
        return { log: log.set(slot, id), writers: writers.set(id, { at: 'done', slot }) };
      }),
    }),
});

export const appendSpec = spec(append, {
  about: 'writers append to a log with put-if-absent',
  properties: [
    invariant('no record is stored twice', ({ log }) => log.toSet().size === log.size),
    reachable('all are done', ({ writers }) => writers.every(({ at }) => at === 'done')),
  ],
});
