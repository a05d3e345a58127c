require('holds/jest');
const { invariant, spec, vocabulary } = require('holds');
const { check } = require('holds/check');

class Account {
  balance = 0;
  hasPaid = false;
}

const { mutableRole, protocol } = vocabulary();

const account = mutableRole({
  initial: () => new Account(),
  actions: {
    pay(a, { peers, sendAll, when }) {
      when(!a.hasPaid);
      a.hasPaid = true;
      sendAll(peers, { kind: 'credit' });
    },
  },
  on: {
    credit(a) {
      a.balance++;
    },
  },
});

const payments = spec(
  protocol({ name: 'payments', roles: () => ({ account: { count: 2, role: account } }) }),
  {
    about: 'two accounts pay each other once',
    properties: [invariant('credited once', ({ account }) => account.every((a) => a.balance <= 1))],
    variants: { duplicated: { set: { duplication: 1 }, violates: 'credited once' } },
  },
);

test('the matchers check a class in CommonJS', async () => {
  await expect(payments).toHold();
  await expect(payments).toBeViolated({ variant: 'duplicated', by: 'credited once' });
});

test('holds/check counts the states', async () => {
  expect(await check(payments)).toMatchObject({ outcome: 'holds', states: 9 });
});
