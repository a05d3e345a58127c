// The bound first prunes a harmless step, and later one that violates the invariant.
import { atMost, each, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<{ kind: 'next'; n: number }, 'source' | 'sink'>();
const source = role({
  initial: () => 0,
  actions: { emit: (n) => n < 24 && step(n + 1, send('sink', { kind: 'next', n })) },
});
const sink = role({
  initial: () => ({ at: 0, retries: 0, lost: false }),
  actions: {
    retry: (me) => step({ ...me, retries: me.retries + 1, lost: me.at === 13 && me.retries > 0 }),
  },
  on: { next: (me, { n }) => n === me.at && me.retries === 0 && step({ ...me, at: n + 1 }) },
});
const model = protocol({
  name: 'late-loss',
  roles: () => ({ source: { count: 1, role: source }, sink: { count: 1, role: sink } }),
});

export const lateLossSpec = spec(model, {
  about: 'nothing is lost',
  network: 'any',
  bounds: { retries: atMost(1, 'sink', ({ retries }) => retries) },
  properties: [
    invariant(
      'nothing is lost',
      each('sink', ({ at, lost }) => at >= 0 && !lost),
    ),
  ],
});
