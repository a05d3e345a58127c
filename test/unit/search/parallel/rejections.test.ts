import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';

const model = system({
  name: 'lamp',
  define: () => behaviour({ on: false }, { flip: ({ on }) => ({ on: !on }) }),
});
const lamp = spec(model, { about: '', properties: [] });

test.each([
  '--disk states',
  '--from trace.json',
  '--for 1m',
  '--queue redis://queue.invalid',
  '--keep-going',
  '--engine reference',
])('--strategy parallel rejects %s with the reason', async (option) => {
  const args = option.split(' ');
  const { code, err } = await run(['check', 'lamp', '--strategy', 'parallel', ...args], [lamp]);
  expect(code).toBe(2);
  expect(err).toMatch(new RegExp(`cannot be combined with ${args[0]}.*, because `));
});

test('the library rejects it for a model with states', async () => {
  await expect(check(lamp, { strategy: 'parallel' })).rejects.toThrow('only the command can');
});

test('a variant cannot declare it', () => {
  const variants = { lit: { violates: 'dark', search: { strategy: 'parallel' } } } as const;
  const properties = [invariant('dark', () => true)];
  // @ts-expect-error: The compiler rejects it too.
  expect(() => spec(model, { about: '', properties, variants })).toThrow('the same in every run');
});
