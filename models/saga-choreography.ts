/**
 * Sagas without a leader: each service reacts to events of its neighbours in the chain. After its step is done, it tells the
 * next service; after its step is refused or undone, it tells the previous one, which then compensates. This style
 * is known as choreography. The services are those of `saga-services.ts`.
 *
 * A service writes an event to its outbox in the same transaction as the step, publishes it at any later moment, and removes it
 * when the receiver acknowledges it. Events of one order are published one after the other; orders do not wait for each other.
 *
 * Left out: the broker, which is the network here. It may deliver twice, and loses only the messages to a service that is down;
 * so after a restart a service asks its neighbours to publish again. Also events without a receiver in the chain (the order
 * service does not learn that the order was shipped).
 */
import { List, Map, Set } from 'immutable';
import { integer, type ProcessId, rulebook, vocabulary } from '../checker/index.ts';
import {
  attempt,
  compensate,
  customer,
  entryOf,
  type PlaceOrder,
  type Service,
  STEPS,
  type StepName,
  serviceRules,
} from './saga-services.ts';

/** The result of a step. */
export type Event = 'done' | 'refused' | 'undone';

type Message =
  | PlaceOrder
  | { readonly kind: Event; readonly order: ProcessId }
  | { readonly kind: 'ack'; readonly of: Event; readonly order: ProcessId }
  | { readonly kind: 'restarted' };

export interface Announcing extends Service {
  /** For each order its events not yet acknowledged, the oldest first. */
  readonly outbox: Map<ProcessId, List<Event>>;
  /** In memory: the orders whose oldest event is published. */
  readonly published: Set<ProcessId>;
}

const rules = rulebook({
  /** A service accepts an acknowledgement only of the event that it is publishing. Any other one is a duplicate. */
  isOfPublished: (published: Event | undefined, acknowledged: Event) => published === acknowledged,
});

const { role, protocol, step, send, sendAll } = vocabulary<Message, 'customer' | StepName>();

/** The receiver of an event: the next service if the step is done, else the previous one. */
const audience = (name: StepName, event: Event): StepName | undefined =>
  STEPS[STEPS.indexOf(name) + (event === 'done' ? 1 : -1)];

const eventsOf = ({ outbox }: Announcing, order: ProcessId): List<Event> =>
  outbox.get(order, List());

const service = (name: StepName) => {
  /** Adds an event to the outbox, if the service has changed and the event has a receiver. */
  const announce = (before: Announcing, after: Announcing, order: ProcessId, event: Event) =>
    after === before || audience(name, event) === undefined
      ? after
      : { ...after, outbox: after.outbox.set(order, eventsOf(after, order).push(event)) };

  /** Does the step, unless it is already done or refused. */
  const go = (before: Announcing, order: ProcessId): readonly Announcing[] =>
    attempt(before, name, order).map((after) => {
      const event = entryOf(after, order).refused === null ? 'done' : 'refused';
      return announce(before, after, order, event);
    });

  /** Undoes the step, unless it is already undone. */
  const goBack = (before: Announcing, order: ProcessId): Announcing =>
    announce(before, compensate(before, name, order), order, 'undone');

  const ack = (to: ProcessId, of: Event, order: ProcessId) => send(to, { kind: 'ack', of, order });

  return role<Announcing>({
    initial: () => ({ orders: Map(), outbox: Map(), published: Set() }),
    durable: ['orders', 'outbox'],
    actions: {
      publish: (service, { all }) =>
        [...service.outbox.keys()].flatMap((order) => {
          const event = eventsOf(service, order).first();
          const receiver = event && audience(name, event);
          if (!receiver || service.published.has(order)) return [];
          const next = { ...service, published: service.published.add(order) };
          return step(next, sendAll(all(receiver), { kind: event, order }));
        }),
    },
    on: {
      placeOrder: (service, { from: order }) => go(service, order).map((after) => step(after)),
      done: (service, { order, from }) =>
        go(service, order).map((after) => step(after, ack(from, 'done', order))),
      refused: (service, { order, from }) =>
        step(goBack(service, order), ack(from, 'refused', order)),
      undone: (service, { order, from }) =>
        step(goBack(service, order), ack(from, 'undone', order)),
      ack(service, { of, order }) {
        const events = eventsOf(service, order);
        if (!rules.isOfPublished(events.first(), of)) return false;
        const outbox =
          events.size > 1
            ? service.outbox.set(order, events.shift())
            : service.outbox.delete(order);
        return step({ ...service, outbox, published: service.published.delete(order) });
      },
      restarted: (service) => step({ ...service, published: Set() }),
    },
    recover(service, { all }) {
      const beside = STEPS.filter(
        (one) => one === audience(name, 'done') || one === audience(name, 'undone'),
      );
      return step(service, ...beside.map((one) => sendAll(all(one), { kind: 'restarted' })));
    },
  });
};

export const sagaChoreography = protocol({
  name: 'saga-choreography',
  parameters: { orders: integer(2, { from: 1, to: 3 }) },
  rules: { ...serviceRules, ...rules },
  roles: ({ orders }) => ({
    customer: { count: orders, symmetric: true, role: customer('order') },
    order: { count: 1, role: service('order') },
    payment: { count: 1, role: service('payment') },
    stock: { count: 1, role: service('stock') },
    shipping: { count: 1, role: service('shipping') },
  }),
});
