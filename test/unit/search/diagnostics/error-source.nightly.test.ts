import { expect, test } from 'vitest';
import { started } from '../../commands/cli/started.ts';

test('an invalid value is shown as in a trace, with the line of its action', async () => {
  const { code, err } = await started(['test/unit/search/diagnostics/set-of-records.ts']);
  expect(code).toBe(2);
  expect(err).toContain('at .pending is a Set');
  expect(err).toContain('{by client}. Immutable.js compares these by identity, so `has` never');
  expect(err).toMatch(/\n {2}at \S*set-of-records\.ts:17\n/);
});
