import { Set } from 'immutable';
import {
  atMost,
  because,
  eachPair,
  invariant,
  messagesInFlight,
  reachable,
  remember,
  type Spec,
  some,
  spec,
} from '../../checker/index.ts';
import { newLeaderAck, type Server } from '../../models/field-bugs/new-leader-ack.ts';

/** The epochs in which clients could read the transaction. */
const observed = remember(newLeaderAck, {
  facts: { served: Set<{ readonly epoch: number }>() },
  by: {
    server: (_, { at, memory, epoch }) => ({
      served: at === 'serving' && memory === 1 && { epoch },
    }),
  },
});

const leads = ({ at }: Server): boolean => at === 'leading' || at === 'serving';

export const newLeaderAckSpec: Spec = spec(observed, {
  about: 'a new leader must serve only transactions that a majority has on disk',
  section: '11. Real-world bugs',
  normalRun: 'the transaction is served',
  properties: [
    invariant('later leaders have every transaction that was served', ({ server }, { history }) => {
      const without = server.findKey(
        ({ at, memory, epoch }) =>
          at === 'serving' && memory === 0 && history.served.some((one) => one.epoch < epoch),
      );
      return (
        without === undefined ||
        because(`${without} leads without the transaction, which was served before`)
      );
    }),
    invariant(
      'a served transaction stays on the disks of a majority',
      ({ server }, { history }) =>
        history.served.isEmpty() || server.count(({ disk }) => disk === 1) * 2 > server.size,
    ),
    invariant(
      'at most one server leads in an epoch',
      eachPair('server', (one, other) => !leads(one) || !leads(other) || one.epoch !== other.epoch),
    ),

    reachable('the transaction is served', (_, { history }) => !history.served.isEmpty()),
    reachable(
      'a leader serves though one server has not answered',
      ({ server }) =>
        server.some(({ at }) => at === 'serving') && server.some(({ epoch }) => epoch === 0),
    ),
    reachable(
      'a server is elected by one with an equal log',
      some('server', (one) => leads(one) && one.memory === 0),
    ),
    reachable(
      'the transaction is served again after a crash',
      (_, { history, faults }) => faults.crash > 0 && history.served.size === 2,
    ),
  ],
  labels: {
    'later leaders have every transaction that was served': 'Leader Completeness',
    'at most one server leads in an epoch': 'Election Safety',
  },
  faults: { crash: 1, restart: 1 },
  bounds: {
    maxEpoch: atMost(2, 'server', ({ epoch }) => epoch),
    inFlight: messagesInFlight(3),
  },
  scopes: {
    'two leaders': {},
    'three leaders': { maxEpoch: 3, inFlight: 2 },
  },
  accept: {
    'unreached-branch: isMajority(heard, peers) in vote':
      'among three servers, the first answer completes a majority',
    'unreached-branch: isMajority(heard, peers) in ack':
      'among three servers, the first answer completes a majority',
  },
  variants: {
    'acknowledges-before-writing': {
      set: { mayAck: true },
      violates: 'later leaders have every transaction that was served',
    },
  },
});
