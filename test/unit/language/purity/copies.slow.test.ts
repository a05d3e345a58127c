/** The cases of `copies.test.ts` that need a large search or the command's bundle. */

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { started } from '../../commands/cli/started.ts';
import { lateTie } from './everyday-copies.ts';

test('check() accepts a copy whose parts are first equal after many calls', async () => {
  expect(await check(lateTie)).toMatchObject({ outcome: 'holds', states: 10_201 });
});

test('the command accepts the usual ways to update a copy', async () => {
  const file = 'test/unit/language/purity/everyday-copies.ts';
  const { code, out } = await started([file, '--format', 'json', '--workers', '1']);
  const counts = Array.from(out.matchAll(/^ {2}"states": (\d+)/gm), ([, count]) => Number(count));
  expect(counts.toSorted((a, b) => a - b)).toEqual([3, 3, 4, 6, 10, 36, 10_201]);
  expect(code).toBe(0);
});
