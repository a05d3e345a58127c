// A correct lock, which changes a copy of a state with a process id.
import { invariant, type ProcessId, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<
  { kind: 'ask' } | { kind: 'grant' },
  'lock' | 'user'
>();

type Lock = { owner: ProcessId | null; refused: number };

const lock = (copy: (lock: Lock) => Lock) =>
  role<Lock>({
    initial: () => ({ owner: null, refused: 0 }),
    on: {
      ask(me, { from }) {
        const next = copy(me);
        if (next.owner) next.refused++;
        else next.owner = from;
        return step(next, !me.owner && send(from, { kind: 'grant' }));
      },
    },
  });
const user = role<string>({
  initial: () => 'idle',
  actions: { ask: (at) => at === 'idle' && step('waiting', send('lock', { kind: 'ask' })) },
  on: { grant: () => step('inside') },
});

export const lockWith = (copy: (lock: Lock) => Lock) =>
  spec(
    protocol({
      name: 'lock',
      roles: () => ({ lock: { count: 1, role: lock(copy) }, user: { count: 2, role: user } }),
    }),
    {
      about: 'a lock has one owner',
      properties: [
        invariant('one is inside', ({ user }) => user.count((at) => at === 'inside') <= 1),
      ],
    },
  );
