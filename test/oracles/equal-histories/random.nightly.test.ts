import fc from 'fast-check';
import { test } from 'vitest';
import { runs } from '../../support/samples.ts';
import { expectSameInParallel, expectSameStates } from './compare.ts';
import { programs } from './programs.ts';

test('merging equal histories loses no state of a random program', async () => {
  await fc.assert(fc.asyncProperty(programs, expectSameStates), { numRuns: runs(160) });
});

test('a parallel search merges the same histories', async () => {
  await fc.assert(fc.asyncProperty(programs, expectSameInParallel), { numRuns: runs(40) });
});
