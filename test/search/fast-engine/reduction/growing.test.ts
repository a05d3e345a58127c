import { expect, test } from 'vitest';
import { ShiftedValues } from '../../../../checker/search/fast-engine/reduction/rising/shifted-values.ts';

test('the minimum counter is also correct for the value at which the table grows', () => {
  const numbers = new ShiftedValues(1, {
    spanOf: (id) => ({ min: id, max: id }),
    shifted: (id, _, by) => id + by,
  });
  for (let id = 0; id < 1000; id++) expect(numbers.minOf(id, 0)).toBe(id);
});
