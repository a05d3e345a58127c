import { observe, reachable, spec } from 'holds';
import { List } from 'immutable';
import { lockServer } from '../models/lock-server.ts';

const SCENARIO = List(['client-1 waiting', 'client-2 waiting', 'client-2 inside']);

const withEvents = observe(lockServer, {
  initial: List<string>(),
  note: { client: (_before, after, self) => `${self} ${after}` },
  record: (events, event) => events.push(event).take(SCENARIO.size),
});

export const overtaking = spec(withEvents, {
  name: 'overtaking',
  about: 'the lock is not granted in the order of the requests',
  properties: [reachable('a request overtakes', (_, { history }) => history.equals(SCENARIO))],
});
