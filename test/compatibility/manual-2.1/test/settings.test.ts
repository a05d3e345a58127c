import fc from 'fast-check';
import 'holds/vitest';
import { expect, test } from 'vitest';
import { lockServerSpec } from '../specs/lock-server.ts';

test('one duplicate is enough to break the lock', { timeout: 60_000 }, async () => {
  const settings = fc.record({ clients: fc.integer({ min: 2, max: 4 }), duplication: fc.nat(2) });
  const holds = fc.asyncProperty(settings, async (set) => {
    await expect(lockServerSpec).toHold({ set });
  });
  const { counterexample } = await fc.check(holds, { numRuns: 10, seed: 1 });
  expect(counterexample).toEqual([{ clients: 2, duplication: 1 }]);
});
