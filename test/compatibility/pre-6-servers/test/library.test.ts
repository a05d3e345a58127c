import { expect, test } from 'vitest';
import { check } from '../checker/commands/library/check.ts';
import '../checker/commands/library/vitest.ts';
import { dialSpec } from '../specs/dial.ts';
import { receiptsSpec } from '../specs/receipts.ts';

const SCHEDULE = ['ann', 'ann', 'bob', 'bob', 'bob', 'bob', 'ann', 'ann'];

test('a schedule repeats a violation with live fakes, and passes after the fix', async () => {
  await expect(receiptsSpec).toBeViolated({ variant: 'claims-late', schedule: SCHEDULE });
  await expect(receiptsSpec).toHold({ schedule: SCHEDULE });
});

test('a schedule can crash and restart a task', async () => {
  const schedule = ['ann', 'ann:then-crash', 'ann:restart', 'ann', 'bob', 'bob'];
  await expect(receiptsSpec).toBeViolated({ variant: 'crashes', schedule, by: 'one charge' });
});

test('a result has diagnostics, and `strict` accepts a spec without warnings', async () => {
  const { diagnostics } = await check(dialSpec);
  expect(diagnostics).toMatchObject([{ code: 'coverage-not-measured', severity: 'note' }]);
  await expect(dialSpec).toHold({ strict: true });
});

test('the library has guided search', async () => {
  await expect(dialSpec).toBeViolated({ variant: 'to-zero', strategy: 'guided', seed: 1 });
});
