import { test } from 'vitest';
import { withSizeLimits } from '../../../../oracles/reference/size-limits.ts';
import { EARLY, expectRejection, LATE } from './planted-impurities.ts';

test.each(Object.entries({ ...EARLY, ...LATE }))('rejects %s', expectRejection);

test.each(Object.entries({ ...EARLY, ...LATE }))('rejects %s in direct calls', (name, guard) =>
  withSizeLimits({ minMisses: 1, testsBeforeDirectCalls: name in EARLY ? 0 : Infinity }, () =>
    expectRejection(name, guard),
  ),
);
