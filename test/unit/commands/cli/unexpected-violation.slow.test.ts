import { expect, test } from 'vitest';
import { behaviour, invariant, type Spec, spec, system } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';

/** An account of three coins, from which `amount` are withdrawn at a time. Its variant withdraws `large`. */
function overdraft({ amount = 1, large = 2, variant = 'large', throws = false }): Spec {
  const model = system({
    name: 'overdraft',
    parameters: { isLarge: false },
    define: ({ isLarge }) =>
      behaviour<{ balance: number }>(
        { balance: 3 },
        {
          withdraw({ balance }) {
            if (throws && balance < 3) throw new Error('closed');
            return balance > 0 && { balance: balance - (isLarge ? large : amount) };
          },
        },
      ),
  });
  return spec(model, {
    about: 'an account is never overdrawn',
    properties: [
      invariant('covered', ({ balance }) => balance >= 0),
      invariant('whole', ({ balance }) => Number.isInteger(balance)),
    ],
    variants: { [variant]: { set: { isLarge: true }, violates: 'covered' } },
  });
}

const all = (subject: Spec, files: Map<string, string>, ...options: readonly string[]) =>
  run(['check', '--all', ...options], [subject], { files });

test('--all prints the steps once, and saves the files of a plain check', async () => {
  const broken = overdraft({ amount: 2 });
  const { code, out, files } = await all(broken, new Map(), '--output', 'junit=junit.xml');
  expect(code).toBe(1);
  expect(out.match(/\d {2}withdraw.*/g)).toEqual([
    '1  withdraw: balance 3 → 1',
    '2  withdraw: balance 1 → -1',
  ]);
  expect(files.get('junit.xml')).toContain('2  withdraw: balance 1 → -1');
  files.delete('junit.xml');
  expect(files).toEqual((await run(['check', 'overdraft'], [broken])).files);
});

test.each([
  ['covered', 'large', { amount: 2 }],
  ['unexpected/covered', 'covered', { amount: 2 }],
  ['unexpected/large', 'large', { large: 1.5 }],
])('%s replaces no recorded file, and is harmless after the fix', async (path, variant, bug) => {
  const fixed = overdraft({ variant });
  const { files: recorded } = await all(fixed, new Map(), '--update');
  const { files, out } = await all(overdraft({ variant, ...bug }), new Map(recorded));
  expect([...files.keys()].filter((file) => files.get(file) !== recorded.get(file))).toEqual(
    ['json', 'dot', 'svg'].map((extension) => `counterexamples/overdraft/${path}.${extension}`),
  );
  expect(out).not.toContain('obsolete');
  expect((await all(fixed, files, '--strict')).code).toBe(0);
  expect((await all(fixed, files, '--update')).files).toEqual(recorded);
});

test('--update keeps the trace of an exception that it has just saved', async () => {
  const { files, out } = await all(overdraft({ throws: true }), new Map(), '--update');
  expect(out).toContain('throws an exception');
  expect(files.size).toBe(3);
});
