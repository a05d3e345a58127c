import {
  because,
  each,
  eventuallyAlways,
  leadsTo,
  reachable,
  type Spec,
  spec,
  weak,
} from '../checker/index.ts';
import { capRegister } from '../models/cap-register.ts';

/**
 * Availability, by the CAP theorem. AP has it also under a partition, CA only without partitions; CP is the variant that loses it.
 * `cap-register` shows the consistency that AP gives up.
 */
export const capRegisterAvailabilitySpec: Spec = spec(capRegister, {
  name: 'cap-register-availability',
  about: 'availability in the CAP theorem: every request gets a response, even during a partition',
  section: '6. Replication and consistency',
  labels: {
    'every request is answered': 'Availability',
    'the copies agree in the end, if partitions heal': 'Eventual consistency',
  },
  normalRun: 'both clients have written at once, and the copies agree',
  properties: [
    leadsTo(
      'every request is answered',
      each('node', ({ request }) => request !== null),
      each('node', ({ request }) => request === null),
      { fairness: weak('deliver', 'tick', 'timer silence') },
    ),
    eventuallyAlways(
      'the copies agree in the end, if partitions heal',
      ({ node }, { isUp }) => {
        const copies = node.filter((_, id) => isUp(id)).map(({ copy }) => copy.value);
        return copies.toSet().size <= 1 || because(`the copies are ${copies.join(' and ')}`);
      },
      { fairness: weak('deliver', 'heal') },
    ),

    reachable(
      'both clients have written at once, and the copies agree',
      ({ node }, { inFlight }) =>
        inFlight.isEmpty() &&
        node.every(({ answer, copy }) => answer === 'ok' && copy.version === 1) &&
        node.map(({ copy }) => copy.value).toSet().size === 1,
    ),
  ],
  synchronous: true,
  scopes: {
    'AP, under a partition': { mode: 'AP', partition: 1 },
    'CA, without partitions': { mode: 'CA', crash: 1 },
  },
  spare: {
    answersItself: 'a node that answers itself is available; cap-register shows the cost',
    takesSilenceForCrash: 'a node that does not wait for the primary is available',
  },
  variants: {
    'CP-under-a-partition': {
      set: { mode: 'CP', partition: 1 },
      violates: 'every request is answered',
    },
    'the-last-update-stays': {
      set: { kept: (_, other) => other },
      violates: 'the copies agree in the end, if partitions heal',
    },
  },
});
