import { Map, Range } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  integer,
  invariant,
  messagesInFlight,
  type ProcessId,
  type Property,
  processes,
  type SubjectOf,
  spec,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import type { ProtocolSubject } from '../../../checker/language/model/subject.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';
import { searchSpec } from '../../unit/search/search-spec.ts';

type Message = { readonly kind: 'ask' } | { readonly kind: 'ticket'; readonly number: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'client' | 'office'>();
type Subject = ProtocolSubject<{ client: number; office: number }, unknown>;

/** An office that gives each client a ticket, in the order in which they ask. */
const tickets = protocol({
  name: 'tickets',
  parameters: { clients: integer(6, { from: 2, to: 9 }) },
  roles: ({ clients }) => ({
    client: {
      count: clients,
      symmetric: true,
      role: role<number>({
        initial: () => 0,
        actions: {
          ask: (at, { all }) => at === 0 && step(-1, sendAll(all('office'), { kind: 'ask' })),
        },
        on: { ticket: (_, { number }) => step(number) },
      }),
    },
    office: {
      count: 1,
      role: role<number>({
        initial: () => 0,
        on: {
          ask: (last, { from }) => step(last + 1, send(from, { kind: 'ticket', number: last + 1 })),
        },
      }),
    },
  }),
});

const checked = (property: Property<Subject>, clients: number) =>
  checkConfiguration(
    configure(
      spec(tickets, {
        about: 'tickets',
        bounds: { inFlight: messagesInFlight(1) },
        properties: [property],
      }),
      { set: { clients } },
    ),
    searching('bfs', { symmetry: true }),
  );

describe('a property that is not symmetric is rejected', () => {
  const lastFirst = invariant<Subject>(
    'the last is not served first, and the first last',
    ({ client }) => client.first() !== client.size || client.last() !== 1,
  );
  const inOrder = invariant<Subject>(
    'they are not served in their order',
    ({ client }) => !client.valueSeq().equals(Range(1, client.size + 1).toIndexedSeq()),
  );

  test.each([5, 6])('with %i clients', async (clients) => {
    for (const property of [lastFirst, inOrder])
      await expect(checked(property, clients)).rejects.toThrow(
        /tickets: property ".*" treats client-1.* (specially|differently), which breaks the declared symmetry/,
      );
  });
});

test('an action of a state-machine model that is not symmetric is rejected', async () => {
  const all = processes('worker', 6);
  const done = (left: Map<ProcessId, number>) => left.count((one) => one > 0);
  const queue = system({
    name: 'queue',
    define: () =>
      behaviour(
        { left: Map(all.map((one): [ProcessId, number] => [one, 0])), odd: false },
        {
          leave: ({ left }) =>
            all
              .filter((one) => left.get(one) === 0)
              .map((one) => ({ left: left.set(one, done(left) + 1) })),
          // Visible in only one of six orders.
          look: ({ left, odd }) =>
            !odd &&
            all.every((one, at) => left.get(one) === [3, 1, 2, 6, 4, 5][at]) && { odd: true },
        },
        { symmetric: [all] },
      ),
  });
  const queueSpec = spec(queue, {
    about: 'workers leave in some order',
    properties: [invariant('it is never odd', ({ odd }) => !odd)],
  });
  await expect(searchSpec(queueSpec, { symmetry: true })).rejects.toThrow(
    'queue: action "look" treats',
  );
});

test('a map may have one symmetric id as its first key, if every other id is possible, too', async () => {
  const ids = processes('client', 3);
  const holds = (id: ProcessId) => ({ holders: Map([[id, 1]]) });
  const locks = system({
    name: 'locks',
    define: () =>
      behaviour(
        ids.map(holds),
        {
          join: forEach(
            ids,
            ({ holders }, id) => !holders.has(id) && { holders: holders.set(id, 2) },
          ),
        },
        { symmetric: [ids] },
      ),
  });
  const properties = [
    invariant<SubjectOf<typeof locks>>('one joins', ({ holders }) => holders.size < 3),
  ];
  const result = await searchSpec(spec(locks, { about: 'locks', properties }), {
    symmetry: true,
    keepGoing: true,
  });
  expect(result).toMatchObject({ states: 3, symmetry: { unreduced: 12 } });
});
