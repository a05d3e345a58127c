// Only the real command can load a model afresh, and so tell a harmless variable outside the state from one that hides a violation.

import { expect, test } from 'vitest';
import { started } from '../../../unit/commands/cli/started.ts';

test('the command rejects a flag that one action sets and another reads', async () => {
  const { code, err } = await started(['test/e2e/verdicts/doubts/hidden-state-in-the-library.ts']);
  expect(err).toContain('sell depends on earlier calls of the model');
  expect(code).toBe(2);
});
