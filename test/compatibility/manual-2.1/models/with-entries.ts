import { type ProcessId, remember } from 'holds';
import { Set } from 'immutable';
import { lockServer } from '../models/lock-server.ts';

export const withEntries = remember(lockServer, {
  facts: { entered: Set<ProcessId>() },
  by: { client: (_before, after, self) => ({ entered: after === 'inside' && self }) },
});
