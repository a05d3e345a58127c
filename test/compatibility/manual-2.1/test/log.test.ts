import 'holds/vitest';
import { expect, test } from 'vitest';
import { lockServerLog } from '../logs/lock-server.ts';

test('a client asks', () => {
  const sent = [{ kind: 'acquire', to: 'server' }];
  expect([{ node: 'client-1', did: 'ask', now: 'waiting', sent }]).toBeARunOf(lockServerLog);
});
