/** The usual ways to update a copy of a state are accepted. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { started } from '../../commands/cli/started.ts';
import {
  emptyArrays,
  inARole,
  ownSharing,
  withAGetter,
  withImmer,
  withZod,
} from './everyday-copies.ts';

const STATES = [
  ['emptyArrays', emptyArrays, 6],
  ['inARole', inARole, 36],
  ['ownSharing', ownSharing, 4],
  ['withAGetter', withAGetter, 3],
  ['withImmer', withImmer, 10],
  ['withZod', withZod, 3],
] as const;

describe.each(['auto', 'reference'] as const)('with the engine %s', (engine) => {
  test.each(STATES)('check() accepts %s', async (_name, subject, states) => {
    expect(await check(subject, { engine })).toMatchObject({ outcome: 'holds', states });
  });
});

test('the command accepts the usual ways to update a copy', async () => {
  const file = 'test/unit/language/purity/everyday-copies.ts';
  const { code, out } = await started([file, '--format', 'json', '--workers', '1']);
  const counts = Array.from(out.matchAll(/^ {2}"states": (\d+)/gm), ([, count]) => Number(count));
  expect(counts.toSorted((a, b) => a - b)).toEqual([3, 3, 4, 6, 10, 36, 10_201]);
  expect(code).toBe(0);
});
