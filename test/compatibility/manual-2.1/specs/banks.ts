import { invariant, type ProcessId, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<{ kind: 'pay' }, 'client' | 'bank'>();

const client = role<{ chosen: ProcessId | null }>({
  initial: () => ({ chosen: null }),
  actions: {
    pay: ({ chosen }, { all }) =>
      chosen === null && all('bank').map((bank) => step({ chosen: bank }, send(bank, { kind: 'pay' }))),
  },
});
const bank = role<'unpaid' | 'paid'>({ initial: () => 'unpaid', on: { pay: () => step('paid') } });
const roles = () => ({ client: { count: 1, role: client }, bank: { count: 2, role: bank } });

export const banksSpec = spec(protocol({ name: 'banks', roles }), {
  about: 'a client chooses a bank',
  properties: [invariant('one bank at most is paid', ({ bank }) => bank.count((at) => at === 'paid') <= 1)],
});
