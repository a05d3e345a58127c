// A bound that prunes the very step which violates an invariant.

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { expectVerdict } from '../expect-verdict.ts';
import { firstWorkerSpec } from './bound-hides-an-asymmetry.ts';
import { paySpec } from './bound-hides-the-violation.ts';
import { lateLossSpec } from './bound-in-any-network.ts';
import { journalSpec } from './bound-prunes-harmless-first.ts';
import { windowSpec } from './bound-send-window.ts';

test.each([
  ['charges ≤ 1', paySpec],
  ['inFlight ≤ 2', windowSpec],
  ['entries ≤ 4', journalSpec],
  ['retries ≤ 1', lateLossSpec],
])('a violation one step beyond %s is reported with that bound', async (bound, subject) => {
  const text = await expectVerdict(subject, 'VIOLATED');
  expect(text).toContain(`The last step exceeds the bound ${bound}, which only limits the search.`);
});

test('an invariant that is asymmetric only beyond a bound is rejected', async () => {
  const message = 'treats worker-1 and worker-2 differently';
  expect(await checkCommand(firstWorkerSpec)).toMatchObject({
    code: 2,
    text: expect.stringContaining(message),
  });
  await expect(check(firstWorkerSpec)).rejects.toThrow(message);
  expect((await check(firstWorkerSpec, { symmetry: 'off' })).verdict).toBe('VIOLATED');
});
