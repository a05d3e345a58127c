import { Map } from 'immutable';
import { behaviour, invariant, processes, spec, system } from '../../../../../checker/index.ts';

const replicas = processes('p', 3);

/** The write reaches only one replica. The search gives equal values of a Map one object, so a copy that keeps this would hide the bug. */
export function sharedMapValues(deepCopy: <Value>(value: Value) => Value, delay = 3000) {
  const store = system({
    name: 'shared-map-values',
    define: () =>
      behaviour(
        { box: Map(replicas.map((one) => [one, { v: 0 }])), n: 0 },
        {
          idle: ({ n }) => n < delay && { n: n + 1 },
          write({ box, n }) {
            if (n !== delay - 1 || box.get(replicas[0]!)!.v) return false;
            const copies = deepCopy(replicas.map((one) => box.get(one)!));
            copies[0]!.v++;
            return { box: Map(replicas.map((one, index) => [one, { ...copies[index]! }])) };
          },
        },
      ),
  });
  return spec(store, {
    about: 'replicas agree',
    properties: [
      invariant('agree', ({ box }) => box.every(({ v }) => v === box.get(replicas[0]!)!.v)),
    ],
  });
}
