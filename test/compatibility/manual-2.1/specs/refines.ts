import { behaviour, forEach, processes, type ProcessId, refines, spec, system, weak } from 'holds';
import { lockServer } from '../models/lock-server.ts';

const baton = system({
  name: 'baton',
  define: () =>
    behaviour<{ holder: ProcessId | null }>(
      { holder: null },
      {
        take: forEach(processes('client', 3), ({ holder }, by) => holder === null && { holder: by }),
        drop: ({ holder }) => holder !== null && { holder: null },
      },
    ),
});

export const refinesSpec = spec(lockServer, {
  name: 'refines',
  about: 'clients enter and leave as if they passed a baton',
  properties: [
    refines('it is passed like a baton', baton, {
      map: ({ client }) => ({ holder: client.findKey((at) => at === 'inside') ?? null }),
      keeps: weak('drop'),
      fairness: weak('leave'),
    }),
  ],
});
