import { expect, test } from 'vitest';
import {
  calls,
  integer,
  linearizable,
  queue,
  register,
  spec,
  vocabulary,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';

type Message =
  | { readonly kind: 'read' | 'write' | 'written' }
  | { readonly kind: 'value'; readonly value: number };
const { role, protocol, step, send, sendAll } = vocabulary<
  Message,
  'server' | 'writer' | 'reader'
>();

/** One copy of a register, and clients that write or read it once. */
const oneCopy = protocol({
  name: 'one-copy',
  parameters: { writers: integer(1, { from: 1, to: 2 }), readers: integer(2, { from: 0, to: 3 }) },
  roles: ({ writers, readers }) => ({
    server: {
      count: 1,
      role: role<number>({
        initial: () => 0,
        on: {
          write: (_, { from }) => step(1, send(from, { kind: 'written' })),
          read: (value, { from }) => step(value, send(from, { kind: 'value', value })),
        },
      }),
    },
    writer: {
      count: writers,
      symmetric: true,
      role: role<'idle' | 'busy' | 'done'>({
        initial: () => 'idle',
        actions: {
          write: (at, { all }) =>
            at === 'idle' && step('busy', sendAll(all('server'), { kind: 'write' })),
        },
        on: { written: (at) => at === 'busy' && step('done') },
      }),
    },
    reader: {
      count: readers,
      symmetric: true,
      role: role<'idle' | 'busy' | number>({
        initial: () => 'idle',
        actions: {
          read: (at, { all }) =>
            at === 'idle' && step('busy', sendAll(all('server'), { kind: 'read' })),
        },
        on: { value: (at, { value }) => at === 'busy' && step(value) },
      }),
    },
  }),
});

const registerSpec = () => {
  const observed = calls(oneCopy, {
    keep: 'monitor',
    object: register(0),
    clients: {
      writer: {
        invoked: (_, after) => after === 'busy' && { kind: 'write', value: 1 },
        answered: (_, after) => (after === 'done' ? 'ok' : undefined),
      },
      reader: {
        invoked: (_, after) => after === 'busy' && { kind: 'read' },
        answered: (_, after) => (typeof after === 'number' ? after : undefined),
      },
    },
  });
  return spec(observed, {
    about: 'one copy of a register',
    crashing: ['writer', 'reader'],
    properties: [linearizable('it is linearizable', observed)],
  });
};

/** Writers that put objects into a queue, which is therefore made of plain objects. */
const queueSpec = () => {
  const observed = calls(oneCopy, {
    keep: 'monitor',
    object: queue<{ readonly by: readonly string[] }>(),
    clients: {
      writer: {
        invoked: (_, after) => after === 'busy' && { kind: 'enqueue', value: { by: ['writer'] } },
        answered: (_, after) => (after === 'done' ? 'ok' : undefined),
      },
    },
  });
  return spec(observed, {
    about: 'a queue of objects',
    crashing: ['writer'],
    properties: [linearizable('it is linearizable', observed)],
  });
};

test.each([
  ['two readers', registerSpec, {}],
  ['three readers', registerSpec, { readers: 3 }],
  ['clients that crash', registerSpec, { writers: 2, readers: 2, crash: 2 }],
  ['objects in a queue', queueSpec, { writers: 2, readers: 0, crash: 2, restart: 1 }],
])('a monitor of calls by symmetric clients: %s', async (_, specOf, settings) => {
  const configuration = configure(specOf(), { set: settings });
  const reduced = await checkConfiguration(configuration, searching('bfs', { symmetry: true }));
  const { states } = await checkConfiguration(configuration, searching('bfs'));
  expect(reduced).toMatchObject({ outcome: 'holds', symmetry: { unreduced: states } });
  expect(reduced.states).toBeLessThan(states);
});
