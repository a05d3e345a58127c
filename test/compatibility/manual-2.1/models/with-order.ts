import { observe, type ProcessId } from 'holds';
import { List } from 'immutable';
import { lockServer } from '../models/lock-server.ts';

export const withOrder = observe(lockServer, {
  initial: List<ProcessId>(),
  note: { client: (_before, after, self) => (after === 'inside' ? self : undefined) },
  record: (entered, client) => entered.push(client),
});
