import {
  anyStep,
  eventually,
  integer,
  randomTicks,
  type Spec,
  some,
  spec,
  vocabulary,
  weak,
} from 'holds';

const { role, protocol, step, start, stop } = vocabulary<never, 'caller', 'call' | 'deadline'>();

function caller(slowest: number, deadline: number) {
  const call = [start('call', randomTicks(2, slowest)), start('deadline', deadline)];
  return role<'calling' | 'late' | 'served'>({
    initial: () => step('calling', call),
    timers: {
      deadline: () => step('late'),
      call: (at) => (at === 'calling' ? step('served', stop('deadline')) : step('calling', call)),
    },
  });
}

const model = protocol({
  name: 'backoff',
  parameters: {
    slowest: integer(4, { from: 4, to: 10 }),
    deadline: integer(3, { from: 1, to: 9 }),
  },
  roles: ({ slowest, deadline }) => ({ caller: { count: 2, role: caller(slowest, deadline) } }),
});

const SERVED = 'a caller is served';

export const backoffSpec: Spec = spec(model, {
  about: 'a counterexample with so many other draws that its trace is capped',
  synchronous: true,
  properties: [
    eventually(
      SERVED,
      some('caller', (at) => at === 'served'),
      { fairness: weak(anyStep, 'tick'), probability: 1 },
    ),
  ],
  variants: { capped: { set: { slowest: 10, deadline: 1 }, violates: SERVED } },
});
