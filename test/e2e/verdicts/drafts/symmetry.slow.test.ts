// A declared symmetry that is wrong only in a rare state, or only for a rare permutation.

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { expectVerdict, withPrintedAccept } from '../expect-verdict.ts';
import { bonusSpec } from './symmetry-broken-rarely.ts';
import { handOverSpec } from './symmetry-of-six-nodes.ts';

test('by default, the symmetry is tested in every state', async () => {
  const message = 'action "pay" treats worker-1 and worker-5 differently';
  expect(await checkCommand(bonusSpec)).toMatchObject({
    code: 2,
    text: expect.stringContaining(message),
  });
  await expect(check(bonusSpec)).rejects.toThrow(message);
});

test('a sample of the permutations is UNTESTED until the spec accepts it', async () => {
  const text = await expectVerdict(handOverSpec, 'UNTESTED');
  expect(text).toContain('Symmetry was tested on a sample of the 720 permutations.');
  await expectVerdict(withPrintedAccept(handOverSpec, text), 'HOLDS');
  expect((await check(handOverSpec, { symmetry: 'off' })).verdict).toBe('VIOLATED');
});

test('with --symmetry on, the user trusts the declaration, and a sample is only a note', async () => {
  const { code, text } = await checkCommand(handOverSpec, '--symmetry=on');
  expect(code).toBe(0);
  expect(text).toMatch(/[^!] Symmetry was tested on a sample/);
});
