// A group of nine processes is tested with a few permutations, which must still expose a function that names any one of them.
import { Map } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  each,
  forEach,
  invariant,
  type ProcessId,
  processes,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../../checker/index.ts';
import { searchSpec } from '../../search-spec.ts';

const CLIENTS = processes('client', 9);
const about = 'one of nine clients is special';

/** At most one client ever enters, so a representative has it in one fixed place. */
function lock(mayStay: (client: ProcessId) => boolean) {
  const initial = { at: Map(CLIENTS.map((client) => [client, 'idle'])) };
  type State = typeof initial;
  const enter = forEach(
    CLIENTS,
    ({ at }: State, client) =>
      at.every((place) => place === 'idle') && { at: at.set(client, 'in') },
  );
  const stay = ({ at }: State) =>
    at.some((place, client) => place === 'in' && mayStay(client)) && { at: at.map(() => 'done') };
  return system({
    name: 'lock',
    define: () => behaviour(initial, { enter, stay }, { symmetric: [CLIENTS] }),
  });
}

const { role, protocol, step, send } = vocabulary<{ kind: 'ask' | 'grant' }, 'client' | 'lock'>();
const client = role<string>({
  initial: () => step('idle', send('lock', { kind: 'ask' })),
  on: { grant: () => step('in') },
});
const server = role<boolean>({
  initial: () => false,
  on: { ask: (isTaken, { from }) => !isTaken && step(true, send(from, { kind: 'grant' })) },
});
const service = protocol({
  name: 'service',
  roles: () => ({
    client: { count: 9, role: client, symmetric: true },
    lock: { count: 1, role: server },
  }),
});

const SPECS: Readonly<Record<string, (named: ProcessId) => Spec>> = {
  'an invariant': (named) =>
    spec(
      lock(() => true),
      {
        about,
        properties: [invariant('it stays out', ({ at }) => at.get(named) !== 'in')],
      },
    ),
  'an action': (named) =>
    spec(
      lock((client) => client !== named),
      {
        about,
        properties: [invariant('all are known', ({ at }) => at.size === 9)],
      },
    ),
  'an invariant of a protocol': (named) =>
    spec(service, {
      about,
      properties: [
        invariant(
          'it stays out',
          each('client', (at, { self }) => at !== 'in' || `${self}` !== `${named}`),
        ),
      ],
    }),
};

test.each(Object.keys(SPECS))('%s is rejected, whichever client it names', async (name) => {
  for (const named of CLIENTS)
    await expect(searchSpec(SPECS[name]!(named), { symmetry: true })).rejects.toThrow(
      new RegExp(`treats .*${named}.*, which breaks the declared symmetry`),
    );
});
