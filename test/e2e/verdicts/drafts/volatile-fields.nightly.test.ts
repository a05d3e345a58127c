// An edit drops a field from `durable`, while `writeOrder` or a variant still names it.

import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { checkpoints } from './pointer-not-durable.ts';
import { oneVote } from './volatile-field-in-write-order.ts';

const { role, mutableRole, protocol, step } = vocabulary<never, 'counter'>();
type Counter = { count: number; highest: number };
const initial = (): Counter => ({ count: 0, highest: 0 });
const ROLES = {
  pure: role<Counter>({
    initial,
    durable: ['highest'],
    actions: { add: ({ highest }) => highest === 0 && step({ count: 1, highest: 1 }) },
  }),
  mutable: mutableRole({
    initial,
    durable: ['highest'],
    actions: {
      add(me) {
        if (me.highest === 0) Object.assign(me, { count: 1, highest: 1 });
      },
    },
  }),
};

const violates = 'the count never falls';
const CHANGES = {
  forgets: { forgets: { counter: ['count'] } },
  writeOrder: { writeOrder: { counter: ['count', 'highest'] } },
} as const;

/** The variant has its own crash, so its search finds a violation even if that of the spec does not. */
const counterSpec = (kind: keyof typeof ROLES, setting: keyof typeof CHANGES, crash: number) =>
  spec(protocol({ name: 'counter', roles: () => ({ counter: { count: 1, role: ROLES[kind] } }) }), {
    about: 'a count survives a crash',
    faults: { crash, restart: 1 },
    properties: [
      invariant(
        violates,
        each('counter', ({ count, highest }) => count === highest),
      ),
    ],
    variants: { forgetful: { ...CHANGES[setting], set: { crash: 1 }, violates } },
  });

test('a field in writeOrder is searched', async () => {
  const { code, text } = await checkCommand(oneVote);
  expect(text).toMatch(/voter +crashes.*VIOLATED/);
  expect(code).toBe(1);
  expect((await check(oneVote)).outcome).toBe('violated');
});

test('after a pass, the error names the field, the place and the remedies', async () => {
  const { code, text } = await checkCommand(checkpoints);
  expect(code).toBe(2);
  expect(text).toContain(
    "checkpoints: db.pointer is not durable, but the spec names it in writeOrder. The search found no violation, but a field that every crash erases can hide one. Add pointer to the role's durable fields, or remove it from writeOrder. at test/e2e/verdicts/drafts/pointer-not-durable.ts:",
  );
});

describe.each([
  ['pure', 'forgets'],
  ['pure', 'writeOrder'],
  ['mutable', 'forgets'],
] as const)("a field of a %s role in a variant's %s", (kind, setting) => {
  test('is searched', async () => {
    const subject = counterSpec(kind, setting, 1);
    for (const options of [[], ['--all'], ['--variant=forgetful']]) {
      const { code, text } = await checkCommand(subject, ...options);
      expect(text).not.toContain('is not durable');
      expect(code).toBe(1);
    }
    expect((await check(subject)).outcome).toBe('violated');
  });

  test('is an error after a pass of the spec', async () => {
    const subject = counterSpec(kind, setting, 0);
    const message = `counter.count is not durable, but the variant forgetful names it in ${setting}.`;
    for (const options of [[], ['--all'], ['--variant=forgetful', '--set=crash=0']]) {
      const { code, text } = await checkCommand(subject, ...options);
      expect(text).toContain(message);
      expect(code).toBe(2);
    }
    await expect(check(subject)).rejects.toThrow(message);
  });

  test('does not matter to a pass with other settings', async () => {
    expect((await checkCommand(counterSpec(kind, setting, 1), '--set=crash=0')).code).toBe(0);
  });
});
