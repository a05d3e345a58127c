import { expect, test } from 'vitest';
import { started } from '../../commands/cli/started.ts';

// Only the command's bundle has probes.
test('the first call that reaches a branch is tested, although the budget is spent', async () => {
  const { code, err } = await started([
    'test/unit/search/purity/impurities/rare-branch.ts',
    '--workers',
    '1',
  ]);
  expect(err).toContain('reads "length" of a Set');
  expect(code).toBe(2);
});
