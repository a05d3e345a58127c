// Declared symmetries of many processes, and ones that are wrong only in a rare state or for a rare permutation.

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { withPrintedAccept } from '../expect-verdict.ts';
import { commitSpec } from './symmetric-commit.ts';
import { skewedLoadSpec } from './symmetry-beyond-the-budget.ts';
import { handOverSpec } from './symmetry-of-six-nodes.ts';

test('a protocol with seven processes holds', async () => {
  expect((await check(commitSpec)).verdict).toBe('HOLDS');
});

test('a special pair among six processes is rejected', async () => {
  await expect(check(handOverSpec)).rejects.toThrow('treats node-1 and node-4 specially');
  expect((await check(handOverSpec, { symmetry: 'off' })).verdict).toBe('VIOLATED');
});

test('a sample of the permutations is UNTESTED until the spec accepts it', async () => {
  const { code, text } = await checkCommand(skewedLoadSpec);
  expect(code).toBe(1);
  expect(text).toContain('UNTESTED');
  expect(text).toContain('Symmetry was tested on a sample of the 720 permutations.');
  expect((await check(withPrintedAccept(skewedLoadSpec, text))).verdict).toBe('HOLDS');
});

test('with --symmetry on, the user trusts the declaration, and a sample is only a note', async () => {
  const { code, text } = await checkCommand(handOverSpec, '--symmetry=on');
  expect(code).toBe(0);
  expect(text).toMatch(/[^!] Symmetry was tested on a sample/);
});
