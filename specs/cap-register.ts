import {
  calls,
  each,
  leadsTo,
  linearizable,
  reachable,
  register,
  type Spec,
  spec,
  weak,
} from '../checker/index.ts';
import { capRegister } from '../models/cap-register.ts';

const observed = calls(capRegister, {
  object: register(''),
  clients: {
    node: {
      invoked(before, { request, requests }, self) {
        if (request === null || requests === before?.requests) return false;
        return request === 'read' ? { kind: 'read' } : { kind: 'write', value: `${self}` };
      },
      answered: (before, { request, answer }) =>
        before.request !== null && request === null && answer !== null ? answer : undefined,
    },
  },
});

/**
 * Consistency, by the CAP theorem. CP has it also under a partition, CA only without partitions; the variants show where it is
 * lost. `cap-register-availability` shows the availability that CP gives up.
 */
export const capRegisterSpec: Spec = spec(observed, {
  about:
    'consistency in the CAP theorem: a replicated register stays linearizable during a partition',
  section: '6. Replication and consistency',
  normalRun: 'one side of the partition is answered, and the other waits',
  properties: [
    linearizable('the register is linearizable', observed),
    leadsTo(
      'every request is answered, if partitions heal',
      each('node', ({ request }) => request !== null),
      each('node', ({ request }) => request === null),
      { fairness: weak('deliver', 'heal', 'tick', 'timer silence') },
    ),
    reachable(
      'one side of the partition is answered, and the other waits',
      ({ node }, { faults }) =>
        faults.partition > 0 &&
        node.some(({ answer }) => answer !== null) &&
        node.some(({ request }) => request !== null),
    ),
    reachable('a value outlives the node where it was written', ({ node }, { isUp }) =>
      node.some(({ answer }) => node.some((_, id) => !isUp(id) && answer === `${id}`)),
    ),
  ],
  labels: { 'the register is linearizable': 'Linearizability' },
  synchronous: true,
  scopes: {
    'CP, under a partition': { mode: 'CP', partition: 1 },
    'CA, without partitions': { mode: 'CA', crash: 1 },
  },
  spare: { answersItself: 'the primary also answers itself if it asks the primary' },
  accept: {
    'unreached-branch: own.version === other.version in kept':
      'two copies with one version need two nodes that both accept writes, as in the variants',
  },
  variants: {
    // Even without a partition: an update in flight is enough.
    AP: { set: { mode: 'AP' }, violates: 'the register is linearizable' },
    'CA-under-a-partition': {
      set: { mode: 'CA', partition: 1 },
      violates: 'the register is linearizable',
    },
  },
});
