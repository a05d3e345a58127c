import { expect, test } from 'vitest';
import { lineOf, resumed } from './long-walks.ts';

test('a walk that gave up claims no proof after resuming from disk, although the remaining states are easy', async () => {
  expect(await resumed(lineOf(9, 100), 60)).toMatchObject({
    outcome: 'holds',
    symmetry: { group: 362_880, isProven: false },
  });
});
