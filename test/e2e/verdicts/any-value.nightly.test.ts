import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../checker/index.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

/** Values that are hard to compare, to write down or to copy; each is made from 0, 1 and 2. */
const VALUES: Readonly<Record<string, (n: number) => unknown>> = {
  'integers that a double cannot tell apart': (n) => 2 ** 53 + n,
  'numbers that become infinite': (n) => 1e300 * 10 ** (n * 5),
  'NaN after a number': (n) => (n > 1 ? Number.NaN : n),
  'minus zero after zero': (n) => (n > 1 ? -0 : 0),
  'big integers': (n) => 2n ** 64n + BigInt(n),
  'undefined after a number': (n) => (n > 1 ? undefined : n),
  'texts of 5,000 characters and more': (n) => 'x'.repeat(5000 * (n + 1)),
  'arrays nested 2,000 deep': (n) => Array.from({ length: 2000 * n }).reduce((inner) => [inner], n),
  dates: (n) => new Date(n),
  'native maps': (n) => new Map([[n, n]]),
  functions: (n) => () => n,
};

test.each(Object.keys(VALUES))('%s: explored or rejected, never a crash', async (name) => {
  const valueOf = VALUES[name];
  const counter = system({
    name: 'counter',
    define: () =>
      behaviour<{ readonly n: number; readonly value: unknown }>(
        { n: 0, value: valueOf?.(0) },
        { next: ({ n }) => n < 2 && { n: n + 1, value: valueOf?.(n + 1) } },
      ),
  });
  const counterSpec = spec(counter, {
    about: 'a counter with a value beside it',
    properties: [invariant('it stays below 2', ({ n }) => n < 2)],
  });
  const { code, out, err } = await run(['check', 'counter'], [counterSpec]);
  if (code === 2) expect(err).toMatch(/^counter: .+\n$/);
  else {
    expect({ code, err }).toEqual({ code: 1, err: '' });
    expect(out).toContain('fails after 2 steps');
  }
});
