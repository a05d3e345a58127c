import { expect, test } from 'vitest';
import { rowOf } from './compare.ts';

const checked = (cpuSeconds: number, ...verdicts: readonly string[]) => ({
  cpuSeconds,
  seconds: 0,
  megabytes: 100,
  verdicts,
});

test('the ratio leaves out start-up, and is only a bound if Porcupine has no answer', () => {
  const holds = checked(3, 'HOLDS');
  expect(rowOf('a', holds, 1, checked(4, 'HOLDS'))).toBe(
    '| a | 3.0 s, 100 MB | 4.0 s, 100 MB | 0.50 |',
  );
  expect(rowOf('a', holds, 1, checked(10))).toContain('| no answer in 10 s, 100 MB | below 0.20 |');
});

test('different verdicts end the comparison', () => {
  expect(() => rowOf('a', checked(3, 'HOLDS'), 1, checked(4, 'VIOLATED'))).toThrow('differ');
});
