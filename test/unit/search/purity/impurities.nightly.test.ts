/** Broken designs that pass if the purity tests are thinned, skipped for a function that looks harmless, or lose one of their checks. */

import _ from 'lodash';
import { expect, test } from 'vitest';
import { checkCommand } from '../../commands/cli/fake-io.ts';
import { doubleCharge } from './impurities/double-charge.ts';
import { emptyAtFirst } from './impurities/empty-at-first.ts';
import { groupCommit } from './impurities/group-commit.ts';
import { newObjectWithAList } from './impurities/new-object-with-a-list.ts';
import { plainKeyLateEffect } from './impurities/plain-key-late-effect.ts';
import { recordEqualsLarge } from './impurities/record-equals-large.ts';
import { sharedMapValues } from './impurities/shared-map-values.ts';
import { twoLeaders } from './impurities/two-leaders.ts';

const DIFFERENT = 'returned different results for the same input';

test.each(
  (
    [
      [doubleCharge, `"charged once" ${DIFFERENT}`],
      [emptyAtFirst, `"charged once" ${DIFFERENT}`],
      [groupCommit, `"flush" ${DIFFERENT}`],
      [newObjectWithAList, 'searches for a new object'],
      [plainKeyLateEffect, 'compares objects and arrays by identity'],
      [recordEqualsLarge, `"the ballots differ" ${DIFFERENT}`],
      [sharedMapValues(_.cloneDeep), `"write" ${DIFFERENT}`],
      [twoLeaders, 'reads "length" of a Set'],
    ] as const
  ).map(([subject, message]) => ({ name: subject.name, subject, message })),
)('$name is rejected', async ({ subject, message }) => {
  const { code, text } = await checkCommand(subject, '--workers', '1');
  expect(text).toContain(message);
  expect(code).toBe(2);
});
