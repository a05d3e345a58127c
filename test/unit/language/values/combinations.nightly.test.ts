import { expect, test } from 'vitest';
import { allMaps } from '../../../../checker/index.ts';

test('the lists may be long enough to make every state of a small model initial', () => {
  expect(allMaps([0, 1, 2, 3, 4, 5], [0, 1, 2, 3, 4, 5, 6])).toHaveLength(117_649);
});
