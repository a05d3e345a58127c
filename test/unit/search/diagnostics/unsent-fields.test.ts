import { expect, test } from 'vitest';
import { spec, vocabulary } from '../../../../checker/index.ts';
import { searchSpec } from '../search-spec.ts';
import { subjectsOf } from './subjects.ts';

type Message =
  | { readonly kind: 'pay'; readonly count: number; readonly note?: string }
  | { readonly kind: 'refund'; readonly amount: number };

const { role, protocol, step, send } = vocabulary<Message, 'payer' | 'bank'>();

/** The third payment alone has a note. */
const payer = role<number>({
  initial: () => 0,
  actions: {
    pay: (n, { all }) =>
      n < 3 &&
      all('bank').map((bank) =>
        step(
          n + 1,
          send(bank, { kind: 'pay', count: n, ...(n === 2 && { note: 'last' }) }),
          send(bank, { kind: 'refund', amount: n }),
        ),
      ),
  },
});

/** @param pay the handler of a payment, in a language without types */
const checked = (pay: string) => {
  const banking = protocol({
    name: 'banking',
    roles: () => ({
      payer: { count: 1, role: payer },
      bank: {
        count: 1,
        role: role<{ readonly amount: number }>({
          initial: () => ({ amount: 0 }),
          on: {
            pay: new Function('step', `return ${pay}`)(step),
            refund: (at) => step(at),
          },
        }),
      },
    }),
  });
  return searchSpec(spec(banking, { about: '', properties: [] }));
};

test.each([
  ['(at, message) => message.amount > 0 && step({ amount: 1 })', 'amount', ' Did you mean count?'],
  ['(at, { price }) => price > 0 && step({ amount: price })', 'price', ''],
  ['(at, { price }) => price === undefined && step({ amount: 1 })', 'price', ''],
])('the report names a field that no message of the kind has: %s', async (pay, field, remedy) => {
  const found = (await checked(pay)).findings?.filter(
    ({ code }) => code === 'unknown-message-field',
  );
  expect(found).toMatchObject([
    { subject: `pay.${field}`, remedy: expect.stringContaining(remedy) },
  ]);
});

test.each([
  "(at, { note }) => note === 'last' && step({ amount: 1 })",
  '(at, { kind, from, ...others }) => step({ ...at, ...others })',
])('it names no field that some messages have: %s', async (pay) => {
  expect(subjectsOf('unknown-message-field', await checked(pay))).toEqual([]);
});
