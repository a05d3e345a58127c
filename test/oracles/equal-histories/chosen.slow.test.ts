/** Each program is a draw of `programs` that loses states if one part of the comparison of histories is left out. */

import { test } from 'vitest';
import { expectSameInParallel, expectSameStates } from './compare.ts';
import type { Program } from './programs.ts';

const USUAL = { bob: [], isServer: false, readsFrom: Infinity, set: { lateStart: 0 } };

const STAMP: Program = { ...USUAL, ann: ['timer', 'stamp'] };

test.each<[string, Program]>([
  ['the effects of calls, and the times that they read', STAMP],
  [
    'the present time, and the waits that may continue',
    { ...USUAL, ann: ['stamp'], bob: ['timer'], set: { preemptions: 1 } },
  ],
  ['extreme random numbers', { ...USUAL, ann: ['draw', 'timeout'] }],
  [
    'faults, and the identities of calls',
    {
      ...USUAL,
      ann: ['both', 'timer'],
      readsFrom: 2,
      set: { preemptions: 1, lateStart: 0, delay: 1 },
    },
  ],
])('histories differ in %s', (_, program) => expectSameStates(program));

test('a parallel search merges the same histories', () => expectSameInParallel(STAMP));
