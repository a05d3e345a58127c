// Results that an obvious remedy for a neighbouring fault would break.

import { expect, test } from 'vitest';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { poolSpec } from './variant-blocks-a-witness.ts';

test('a variant that blocks a witness in every scope is caught, although it also violates liveness', async () => {
  const { text } = await checkCommand(poolSpec, '--variant=never-grants');
  expect(text).toMatch(/unreachable.*as expected/i);
  expect(text).not.toContain('NOT as expected');
  expect((await checkCommand(poolSpec, '--all', '--update')).code).toBe(0);
  expect((await checkCommand(poolSpec, '--strict')).text).toContain('1 planted bug caught');
});
