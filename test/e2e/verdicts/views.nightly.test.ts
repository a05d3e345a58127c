import { expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { each, eventLoop, invariant, spec, vocabulary } from '../../../checker/index.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

const { mutableRole, protocol } = vocabulary<never, 'node'>();

function upload(now: () => number, delay: number) {
  const role = mutableRole({
    replay: eventLoop(),
    initial() {
      const session = { issuedAt: now(), isUploading: false };
      setTimeout(() => {
        session.isUploading = true;
      }, delay);
      return session;
    },
    view: ({ issuedAt, isUploading }) => ({ isUploading, age: now() - issuedAt }),
  });
  return spec(protocol({ name: 'token', roles: () => ({ node: { count: 1, role } }) }), {
    about: 'a token lasts 100 ms',
    faults: { crash: 1, restart: 1 },
    properties: [
      invariant(
        'the token is valid',
        each('node', ({ isUploading, age }) => !isUploading || (age > 0 && age < 100)),
      ),
    ],
  });
}

test.each([
  ['Date.now', () => Date.now()],
  ['performance.now', () => performance.now()],
])('%s in a view reads the clock of its process', async (_, now) => {
  expect((await check(upload(now, 50))).outcome).toBe('holds');
  expect((await check(upload(now, 200))).counterexample?.trace.steps).toHaveLength(1);
});

class Account {
  balance = 2;
  owners = new Set(['ann']);
  isSolvent() {
    return this.balance >= 0;
  }
}

function plainAccount(): Account {
  const account = { ...new Account(), isSolvent: Account.prototype.isSolvent };
  return Object.assign(account, { card: { account } });
}

test.each([
  ['an instance of a class', () => new Account()],
  ['a plain object with a cycle', plainAccount],
])('a property over the whole state may call the methods of %s', async (_, initial) => {
  const role = mutableRole({
    initial,
    view: 'object',
    actions: { pay: (account, { when }) => when(account.balance-- > 0) },
  });
  const accounts = spec(
    protocol({ name: 'accounts', roles: () => ({ node: { count: 1, role } }) }),
    {
      about: 'no account is overdrawn',
      properties: [
        invariant('all are solvent', ({ node }) =>
          node.every((one) => one.isSolvent() && one.owners.has('ann')),
        ),
      ],
    },
  );
  const { code, out, err } = await run(['check', 'accounts', '--strict'], [accounts]);
  expect(code, out + err).toBe(0);
});
