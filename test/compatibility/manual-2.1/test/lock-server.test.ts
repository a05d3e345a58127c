import { expect, test } from 'vitest';
import 'holds/vitest';
import { lockServerSpec } from '../specs/lock-server.ts';

test('two clients are never inside, unless a message is duplicated', async () => {
  await expect(lockServerSpec).toHold({ strict: true });
  await expect(lockServerSpec).toBeViolated({ variant: 'duplication', by: 'two clients are never inside' });
});
