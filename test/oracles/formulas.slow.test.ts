import { test } from 'vitest';
import { compareFormulas } from '../unit/search/liveness/random-formulas.ts';

test('2,000 random formulas are decided as by the judge', { timeout: 600_000 }, async () => {
  await compareFormulas(2000);
});
