// Old clients send no deadline, and the server allows for that. By default, there are only old clients.

import { each, invariant, reachable, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'job'; size: number; deadline?: number },
  'client' | 'server'
>();
const model = protocol({
  name: 'optional-deadline',
  parameters: { newClients: false },
  roles: ({ newClients }) => ({
    client: {
      count: 1,
      role: role({
        initial: () => 0,
        actions: {
          submit: (n) =>
            n < 2 &&
            step(
              n + 1,
              send(
                'server',
                newClients ? { kind: 'job', size: 1, deadline: n } : { kind: 'job', size: 1 },
              ),
            ),
        },
      }),
    },
    server: {
      count: 1,
      role: role({
        initial: () => 0,
        on: { job: (load, { size, deadline }) => step((deadline ?? 9) > 0 ? load + size : load) },
      }),
    },
  }),
});

export const optionalMessageField = spec(model, {
  about: 'the load is limited',
  properties: [
    invariant(
      'at most two jobs',
      each('server', (load) => load <= 2),
    ),
    reachable('a job runs', ({ server }) => server.includes(1)),
  ],
});
