import { expect, test } from 'vitest';
import {
  patchBuiltIns,
  withCallsForbidden,
} from '../../../../checker/language/purity/forbidden-calls.ts';

test('the clock is rejected until the last of several searches has ended', () => {
  const ask = () => withCallsForbidden('a function', () => Date.now());
  const clock = Date;
  const [first, second] = [patchBuiltIns(), patchBuiltIns()];
  first();
  expect(ask).toThrow('a function uses Date.now');
  second();
  expect(ask()).toBeGreaterThan(0);
  expect(Date).toBe(clock);
});
