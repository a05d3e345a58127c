import { each, eventually, reachable, type Spec, spec, weak } from '../checker/index.ts';
import { replication } from '../models/replication.ts';

/** The price of synchronous replication: a primary that waits for all replicas also waits for a crashed one. The monitor is never wrong. */
export const replicationProgressSpec: Spec = spec(replication, {
  name: 'replication-progress',
  about: 'replication continues while a server is down, unless it is synchronous',
  section: '6. Replication and consistency',
  properties: [
    eventually(
      'every write is acknowledged',
      each('client', (at) => at === 'done'),
      { fairness: weak('restart', 'deliver', 'replicate', 'ping', 'tick', 'timer answer') },
    ),
    reachable('a write is acknowledged by a replica that was promoted', ({ client, replica }) =>
      client.every(
        (at, id) =>
          at === 'done' &&
          replica.some(
            ({ isPrimary, copies }) => isPrimary && copies.some((writes) => writes.has(id)),
          ),
      ),
    ),
  ],
  labels: { 'every write is acknowledged': 'Availability' },
  network: 'fifo',
  equalMessages: 'merged',
  synchronous: true,
  crashing: ['primary', 'replica'],
  scopes: {
    'asynchronous, and one server is down': { mode: 'asynchronous', crash: 1 },
    'semi-synchronous, and one server is down': { mode: 'semi-synchronous', crash: 1 },
    'semi-synchronous, and two writes': { mode: 'semi-synchronous', clients: 2 },
    'synchronous, and crashed servers restart': { crash: 1, restart: 1 },
  },
  spare: { everything: 'the safety properties are in replication' },
  accept: {
    "unreached-branch: monitor.at !== 'electing' in ack":
      'the monitor waits for every replica, so only a duplicated answer could arrive after the election',
  },
  variants: {
    // The protocol is unchanged: this is the price of synchronous replication.
    'synchronous-and-a-replica-is-down': {
      set: { mode: 'synchronous', crash: 1, restart: 0 },
      violates: 'every write is acknowledged',
    },
  },
});
