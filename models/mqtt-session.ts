/**
 * Exactly-once delivery over connections that break: QoS 2 of MQTT 5.0 (OASIS, 2019), sections 4.3.3 and 4.4. A client
 * publishes a message under a packet id, and the broker delivers it and remembers the id (PUBLISH, PUBREC). The client then
 * releases the id, so that it can be used again (PUBREL, PUBCOMP).
 *
 * Both sides keep their part of the session when a connection ends. The client reconnects, and repeats the last packet of
 * every unfinished exchange. The broker may see that new connection before it learns that the old one has ended.
 *
 * Left out: other clients, whose sessions are independent; the leg from broker to subscriber, which is the same exchange; the
 * DUP flag, on which no decision depends; keep-alive, which only makes a side learn that its connection has ended; and clean
 * starts and session expiry, which give up the guarantee, with Session Present and the reason codes that report them.
 *
 * Simplified: each side stores its session before it sends, and the broker reads a client's connections in order. The fault
 * `overtake` does not fit this model, because a real broker closes the old connection when a CONNECT takes over its session.
 */
import { List, Range, Set } from 'immutable';
import { integer, rulebook, vocabulary } from '../checker/index.ts';

type Packet =
  | { readonly kind: 'publish'; readonly id: number; readonly payload: number }
  | { readonly kind: 'pubrel'; readonly id: number };

type Message =
  | Packet
  | { readonly kind: 'connect' | 'connack' }
  | { readonly kind: 'pubrec' | 'pubcomp'; readonly id: number };

export interface Client {
  readonly at: 'offline' | 'connecting' | 'online';
  /** The number of messages so far. Their payloads are 1, 2 and so on. */
  readonly published: number;
  /** The last packet of each unfinished exchange, oldest first. */
  readonly unacked: List<Packet>;
}

export interface Broker {
  /** Whether the session has a connection. Packets without a session are dropped. */
  readonly isAttached: boolean;
  /** The number of connections that have carried a CONNECT, and whose end the broker has yet to see. */
  readonly identified: number;
  /** The packet ids that were received and not yet released. */
  readonly received: Set<number>;
  /** The payloads that were passed on to subscribers. */
  readonly delivered: List<number>;
}

const rules = rulebook({
  /** MQTT lets a client publish before CONNACK. This one waits, so that a new message cannot overtake the resent ones. */
  mayPublish: (at: Client['at']): boolean => at === 'online',

  /** A packet id is in use until its PUBCOMP arrives. */
  isFree: (id: number, unacked: List<Packet>) => unacked.every((packet) => packet.id !== id),

  /** Once the client has sent PUBREL, it repeats that packet, and never the PUBLISH. */
  packetToKeep: (_publish: Packet, pubrel: Packet) => pubrel,

  /** A resumed session repeats every unacknowledged PUBLISH and PUBREL, in the original order. */
  packetsToResend: (unacked: List<Packet>) => unacked,

  /** A PUBLISH is a duplicate if its packet id was received and not yet released. */
  isDuplicate: (id: number, received: Set<number>) => received.has(id),

  /** The received packet ids belong to the session, and outlive its connection. */
  idsToResume: (received: Set<number>) => received,

  /** The end of a connection detaches the session, unless a newer connection has taken it over. */
  mayDetach: (reconnected: boolean) => !reconnected,
});

const { role, protocol, step, send } = vocabulary<Message, 'client' | 'broker'>();

const client = (messages: number, packetIds: number) =>
  role<Client>({
    initial: () => ({ at: 'offline', published: 0, unacked: List() }),
    durable: ['published', 'unacked'],
    actions: {
      connect: (client) =>
        client.at === 'offline' &&
        step<Client>({ ...client, at: 'connecting' }, send('broker', { kind: 'connect' })),
      publish({ at, published, unacked }) {
        const id = Range(1, packetIds + 1).find((id) => rules.isFree(id, unacked));
        if (!rules.mayPublish(at) || published === messages || id === undefined) return false;
        const packet: Packet = { kind: 'publish', id, payload: published + 1 };
        return step(
          { at, published: published + 1, unacked: unacked.push(packet) },
          send('broker', packet),
        );
      },
    },
    on: {
      connack(client, { from }) {
        const packets = rules.packetsToResend(client.unacked).toArray();
        return step<Client>(
          { ...client, at: 'online' },
          packets.map((packet) => send(from, packet)),
        );
      },
      pubrec(client, { from, id }) {
        const pubrel: Packet = { kind: 'pubrel', id };
        const unacked = client.unacked.map((packet) =>
          packet.id === id ? rules.packetToKeep(packet, pubrel) : packet,
        );
        return step({ ...client, unacked }, send(from, pubrel));
      },
      pubcomp: (client, { id }) =>
        step({ ...client, unacked: client.unacked.filter((packet) => packet.id !== id) }),
    },
    onDisconnect: (client) => step<Client>({ ...client, at: 'offline' }),
  });

const broker = role<Broker>({
  initial: () => ({ isAttached: false, identified: 0, received: Set(), delivered: List() }),
  durable: ['received', 'delivered'],
  on: {
    connect: (broker, { from }) =>
      step(
        {
          ...broker,
          isAttached: true,
          identified: broker.identified + 1,
          received: rules.idsToResume(broker.received),
        },
        send(from, { kind: 'connack' }),
      ),
    publish: ({ received, delivered, ...broker }, { from, id, payload }) =>
      broker.isAttached &&
      step(
        {
          ...broker,
          received: received.add(id),
          delivered: rules.isDuplicate(id, received) ? delivered : delivered.push(payload),
        },
        send(from, { kind: 'pubrec', id }),
      ),
    // An unknown id is acknowledged too, because the first PUBCOMP may have been lost.
    pubrel: (broker, { from, id }) =>
      broker.isAttached &&
      step(
        { ...broker, received: broker.received.delete(id) },
        send(from, { kind: 'pubcomp', id }),
      ),
  },
  onDisconnect(broker, { reconnected }) {
    // Only CONNECT names the client [MQTT-3.1.3-3], so the end of a connection without one concerns no session.
    const newer = reconnected && broker.isAttached ? 1 : 0;
    if (broker.identified === newer) return false;
    const isAttached = broker.isAttached && !rules.mayDetach(reconnected);
    return step({ ...broker, isAttached, identified: broker.identified - 1 });
  },
});

export const mqttSession = protocol({
  name: 'mqtt-session',
  parameters: {
    messages: integer(3, { from: 1, to: 6 }),
    /** With fewer ids than messages, an id is used again. */
    packetIds: integer(2, { from: 1, to: 4 }),
  },
  rules,
  roles: ({ messages, packetIds }) => ({
    client: { count: 1, role: client(messages, packetIds) },
    broker: { count: 1, role: broker },
  }),
});
