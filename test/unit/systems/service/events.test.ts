import { expect, test } from 'vitest';
import { input, spec, vocabulary } from '../../../../checker/index.ts';
import { coreOf } from '../../../../checker/systems/service/core-of.ts';

const { protocol, role, step } = vocabulary<{ kind: 'fee' }, 'account'>();
const account = role<number>({
  initial: () => 0,
  actions: {
    deposit: (balance) =>
      balance < 9 && input<number | null>([1, null]).map((amount) => step(balance + (amount ?? 2))),
  },
  on: { fee: (balance) => step(balance - 1) },
});
const model = protocol({ name: 'small', roles: () => ({ account: { count: 1, role: account } }) });
const never = ['crash', 'restart', 'loss', 'duplication', 'overtaking'] as const;
const core = coreOf(model, spec(model, { about: 'an account', properties: [] }), 'account', {
  never,
});

test.each([null, false, undefined])('the fields of other events count as absent if %s', (none) => {
  const row = { act: none, restarts: none, receives: none, disconnected: none };
  const after = (fields: object) => core.steps(5, Object({ ...row, ...fields }))[0]?.next;
  expect(after({ act: 'deposit', input: 1 })).toBe(6);
  expect(after({ act: 'deposit', input: null })).toBe(7);
  expect(after({ receives: { kind: 'fee' }, from: 'account' })).toBe(4);
  expect(after({ restarts: true })).toBe(0);
  expect(() => after({})).toThrow(
    'it must have a value for act, receives, disconnected or restarts',
  );
});
