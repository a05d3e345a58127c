import { expect, test } from 'vitest';
import {
  behaviour,
  invariant,
  reachable,
  rulebook,
  some,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { run } from '../../../unit/commands/cli/fake-io.ts';

test('--mutate tries or names every rule', async () => {
  const rules = rulebook({
    rechecks: (): boolean => true,
    price: () => 2,
    receipt: (balance: number) => ({ balance }),
    isUnused: (balance: number) => balance > 9,
  });
  const account = system({
    name: 'account',
    rules,
    define: () =>
      behaviour(
        { balance: 3, checked: false },
        {
          withdraw: ({ balance }) =>
            balance >= 2 && {
              ...rules.receipt(balance - rules.price()),
              checked: rules.rechecks(),
            },
        },
      ),
  });
  const subject = spec(account, {
    about: 'an account',
    properties: [invariant('no overdraft', ({ balance }) => balance >= 0)],
  });
  const { out, code } = await run(['check', 'account', '--mutate'], [subject]);
  expect(out).toMatch(
    /✗ rechecks +false +nothing breaks\n- Not mutated.*: price, receipt, isUnused\./,
  );
  expect(code).toBe(1);
});

test('a lost field is searched only with crashes, and the other scopes keep their witnesses', async () => {
  const { role, protocol, step } = vocabulary<never, 'db'>();
  const db = role({
    initial: () => ({ n: 0 }),
    durable: ['n'],
    actions: { save: () => step({ n: 1 }) },
  });
  const subject = spec(protocol({ name: 'db', roles: () => ({ db: { count: 1, role: db } }) }), {
    about: 'nothing needs the field',
    scopes: { paused: { pause: 1 }, crashed: { crash: 1 } },
    properties: [
      reachable(
        'it pauses after saving',
        some('db', ({ n }, { world }) => n === 1 && world.faults.pause > 0),
      ),
    ],
  });
  const searched: unknown[] = [];
  const { out } = await run(['check', 'db', '--mutate'], [subject], {
    check: (configuration, options) => {
      if (configuration.mutation) searched.push(configuration.scope);
      return checkConfiguration(configuration, options);
    },
  });
  expect(searched).toEqual(['crashed']);
  expect(out).toMatch(/db\.n +forgotten by a crash +nothing breaks/);
});
