// The other tests of verdicts run only the command. The library decides its verdict separately, so the two must agree.

import { expect, test } from 'vitest';
import type { Checked, CheckOptions } from '../../../checker/commands/library/check.ts';
import { matchers } from '../../../checker/commands/library/matchers.ts';
import type { Spec } from '../../../checker/index.ts';
import { boundOnRequests } from './advice/bound-on-requests.ts';
import { discardedResult } from './doubts/discarded-result.ts';
import { variantNotCaught } from './doubts/variant-not-caught.ts';
import { witnessUnreachedWithSet as quorum } from './doubts/witness-unreached-with-set.ts';
import { windowSpec } from './drafts/bound-send-window.ts';
import { expectVerdict } from './expect-verdict.ts';

const small = { nodes: 2 };

test.each<[string, Checked['verdict'], Spec, CheckOptions?]>([
  ['a pass', 'HOLDS', quorum],
  [
    'a witness that is left to another scope',
    'HOLDS',
    { ...quorum, scopes: { small, large: {} } },
    { scope: 'small' },
  ],
  ['a violation', 'VIOLATED', windowSpec],
  ['a missing witness', 'UNTESTED', quorum, { set: small }],
  ['a warning', 'UNTESTED', discardedResult],
  ['a variant that is not caught', 'UNTESTED', variantNotCaught],
  ['liveness that a bound leaves undecided', 'INCONCLUSIVE', boundOnRequests],
])('the command and toHold agree on %s: %s', async (_, verdict, subject, options = {}) => {
  await expectVerdict(subject, verdict, options);
  const { pass, message } = await matchers.toHold.call({ isNot: false }, subject, options);
  expect(pass, message()).toBe(verdict === 'HOLDS');
  expect(message().toUpperCase()).toContain(verdict);
});
