// Live fakes with a timer and `lateStart`, and `serializable`.
import { atEnd, inEveryOrder, serializable, spec } from 'holds';

function database() {
  const saved: string[] = [];
  return { saved, async save(name: string) { saved.push(name); } };
}

/** A server that ignores repeated requests, and forgets them after a minute if `forgets` is set. */
function server({ db }: { db: Pick<ReturnType<typeof database>, 'save'> }, { forgets }: { forgets: boolean }) {
  const seen = new Set<string>();
  async function signUp() {
    if (seen.has('ann')) return;
    seen.add('ann');
    setTimeout(() => forgets && seen.clear(), 60_000);
    await db.save('ann');
  }
  return { first: signUp, second: signUp };
}

export const repeats = spec(inEveryOrder({ name: 'repeats', parameters: { forgets: false }, world: () => ({ db: database() }), tasks: { server } }), {
  about: 'a repeated request signs up once',
  faults: { lateStart: 1 },
  properties: [atEnd('one sign-up', ({ db }) => db.saved.length === 1)],
  variants: { forgets: { set: { forgets: true }, violates: 'one sign-up' } },
});

class Account {
  balance = 0;
  async get() { return this.balance; }
  async set(balance: number) { this.balance = balance; }
  async add(amount: number) { this.balance += amount; }
}

const deposit = async ({ account }: { account: Omit<Account, 'balance'> }, { isAtomic }: { isAtomic: boolean }) =>
  isAtomic ? account.add(10) : account.set((await account.get()) + 10);

const accounts = inEveryOrder({
  name: 'deposits',
  parameters: { isAtomic: true },
  world: () => ({ account: new Account() }),
  tasks: { ann: deposit, bob: deposit },
});
const serial = serializable();

export const deposits = spec(accounts, {
  about: 'two deposits behave as if one came after the other',
  properties: [serial],
  variants: { 'reads-first': { set: { isAtomic: false }, violates: serial.name } },
});
