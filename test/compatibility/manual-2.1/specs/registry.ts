import { anyStep, eventuallyAlways, integer, spec, vocabulary, weak } from 'holds';

const { role, protocol, step, send, start, stop } =
  vocabulary<{ kind: 'register' | 'ack' }, 'worker' | 'registry', 'timeout' | 'renew'>();

const worker = (timeout: number) => {
  const register = [send('registry', { kind: 'register' }), start('timeout', timeout)];
  return role<'offline' | 'online'>({
    initial: () => step('offline', ...register),
    on: { ack: () => step('online', stop('timeout'), start('renew', 2)) },
    timers: {
      renew: (at) => step(at, ...register),
      timeout: () => step('offline', ...register),
    },
  });
};
const registry = role<number>({
  initial: () => 0,
  on: { register: (_, { from }) => step(1, send(from, { kind: 'ack' })) },
});
const model = protocol({
  name: 'registry',
  parameters: { timeout: integer(2, { from: 1, to: 9 }) },
  roles: ({ timeout }) => ({ worker: { count: 1, role: worker(timeout) }, registry: { count: 1, role: registry } }),
});

export const registrySpec = spec(model, {
  about: 'a worker registers itself',
  network: 'fifo',
  capacity: 2,
  synchronous: true,
  faults: { crash: 1, restart: 1 },
  crashing: ['registry'],
  properties: [
    eventuallyAlways(
      'it stays online and listed',
      ({ worker, registry }) => worker.includes('online') && registry.includes(1),
      { fairness: weak(anyStep, 'restart', 'tick') },
    ),
  ],
});
