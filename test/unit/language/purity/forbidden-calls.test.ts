import { expect, onTestFinished, test, vi } from 'vitest';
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

test('every patched function is restored, and none is added', () => {
  const Now = { instant: () => 0 };
  vi.stubGlobal('Temporal', { Now });
  onTestFinished(() => void vi.unstubAllGlobals());
  const members = () =>
    [Math, crypto, performance, Now].map((owner) => Object.getOwnPropertyDescriptors(owner));
  const before = members();
  const restore = patchBuiltIns();
  expect.soft(() => withCallsForbidden('it', Now.instant)).toThrow('it uses Temporal.Now.instant');
  expect.soft(Object.keys(Now)).toEqual(['instant']);
  restore();
  expect(members()).toEqual(before);
});
