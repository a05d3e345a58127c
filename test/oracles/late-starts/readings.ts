/** Programs whose bugs need time to pass before a reading of the clock, with no timer that would end the wait. */

import { program, sleep } from './programs.ts';

export class Audit {
  lines: string[] = [];
  async write(line: string) {
    this.lines.push(line);
  }
}

class Bank {
  total = 0;
  async issue() {
    return btoa(JSON.stringify({ exp: Math.ceil(Date.now() / 1000) + 300 }));
  }
  async add(token: string, amount: number) {
    const isValid = JSON.parse(atob(token)).exp * 1000 > Date.now();
    if (isValid) this.total += amount;
    return isValid;
  }
}

const expiryInToken = program({
  about: 'a transfer is complete although its token expires',
  world: () => ({ bank: new Bank() }),
  tasks: {
    async ann({ bank }, isFixed) {
      const first = await bank.issue();
      if (!(await bank.add(first, -5))) return;
      if (!(await bank.add(first, 5)) && isFixed) await bank.add(await bank.issue(), 5);
    },
  },
  isOk: ({ bank }, results) => !('ann' in results) || bank.total === 0,
});

const lifetimeInMemory = program({
  about: 'an entry that was present is not read after it has expired',
  world: () => ({ audit: new Audit() }),
  tasks: {
    async ann({ audit }, isFixed) {
      const entry = { price: 20, at: Date.now() };
      const get = () => (Date.now() - entry.at < 60_000 ? entry.price : 0);
      const price = get();
      await audit.write('ordered');
      return isFixed ? price : get();
    },
  },
  isOk: (_, { ann }) => ann !== 0,
});

const today = () => new Date().toISOString().slice(0, 10);

const midnight = program({
  about: 'a sale and its total have the same date',
  world: () => ({ audit: new Audit() }),
  tasks: {
    async ann({ audit }, isFixed) {
      const day = today();
      await audit.write(day);
      await audit.write(isFixed ? day : today());
    },
  },
  isOk: ({ audit }) => new Set(audit.lines).size <= 1,
});

export const LEASE = 30_000;

class Leases {
  until = 0;
  fence = 0;
  writes: number[] = [];
  async take(now = Date.now()) {
    if (now < this.until) return 0;
    this.until = now + LEASE;
    return ++this.fence;
  }
  async write(fence: number, isChecked: boolean) {
    if (!isChecked || fence === this.fence) this.writes.push(fence);
  }
}

const leader = (hasOwnClock: boolean) => {
  async function lead({ leases }: { leases: Leases }, isFixed: boolean) {
    const fence = await (hasOwnClock ? leases.take(Date.now()) : leases.take());
    if (fence > 0) await leases.write(fence, isFixed);
  }
  return program({
    about: 'a deposed leader does not write',
    world: () => ({ leases: new Leases() }),
    tasks: { ann: lead, bob: lead },
    isOk: ({ leases }) => leases.writes.join() !== '2,1',
  });
};

const countedFromResponse = program({
  about: 'a leader does not overestimate its lease',
  world: () => ({ leases: new Leases() }),
  tasks: {
    async ann({ leases }, isFixed) {
      const asked = Date.now();
      await leases.take();
      return (isFixed ? asked : Date.now()) + LEASE;
    },
  },
  isOk: ({ leases }, { ann = 0 }) => Number(ann) <= leases.until,
});

class Provider {
  charges = 0;
  seenAt = '';
  /** It remembers a charge for a minute, and refuses a repeat that comes after the order has lapsed. */
  async charge(memory: number, lapse: number) {
    const age = Date.now() - Date.parse(this.seenAt);
    if (age >= lapse) return 'lapsed';
    if (age < memory) return 'known';
    this.charges++;
    this.seenAt = new Date().toISOString();
    return 'charged';
  }
}

const retry = (lapse: number) =>
  program({
    about: 'a retry after a backoff charges nothing',
    world: () => ({ provider: new Provider() }),
    tasks: {
      async ann({ provider }, isFixed) {
        const memory = isFixed ? lapse : 60_000;
        await provider.charge(memory, lapse);
        await sleep(1000);
        await provider.charge(memory, lapse);
      },
    },
    isOk: ({ provider }) => provider.charges < 2,
  });

const checkedBeforeSleep = program({
  about: 'a lease is still valid after a short sleep',
  world: () => ({ leases: new Leases() }),
  tasks: {
    async ann({ leases }, isFixed) {
      const until = Date.now() + LEASE;
      await leases.take();
      await sleep(100);
      return isFixed || Date.now() < until;
    },
  },
  isOk: (_, { ann }) => ann !== false,
});

const betweenStoredExpiries = program({
  about: 'a session does not outlive its index',
  world: () => ({ audit: new Audit() }),
  tasks: {
    async ann({ audit }, isFixed) {
      const [index, session] = [Date.now() + 60_000, Date.now() + (isFixed ? 60_000 : 120_000)];
      await audit.write(`${index} ${session}`);
      await audit.write('logging out');
      return Date.now() > index && Date.now() <= session;
    },
  },
  isOk: (_, { ann }) => ann !== true,
});

const betweenEndsThatAgree = program({
  about: 'a session in memory does not outlive its index',
  world: () => ({ audit: new Audit() }),
  tasks: {
    async ann({ audit }, isFixed) {
      const since = Date.now();
      await audit.write('logging out');
      const age = Date.now() - since;
      return age > 300_000 && age <= (isFixed ? 300_000 : 330_000);
    },
  },
  isOk: (_, { ann }) => ann !== true,
});

/** The reading comes after a sleep, and only if the other task has run. */
const onDate = (isSpecial: (date: Date) => boolean) =>
  program({
    about: 'a refund is always paid',
    world: () => ({ leases: new Leases() }),
    tasks: {
      async ann({ leases }) {
        if ((await leases.take(0)) > 0) return 'bought';
        await sleep(100);
        return isSpecial(new Date()) ? 'lost' : 'paid';
      },
      bob: async ({ leases }) => void (await leases.take(0)),
    },
    isOk: (_, { ann }) => ann !== 'lost',
  });

export const DATES = {
  sunday: onDate((date) => date.getUTCDay() === 0),
  minute17: onDate((date) => date.getUTCMinutes() === 17),
};

export const READINGS = {
  expiryInToken,
  lifetimeInMemory,
  midnight,
  leaseOfFake: leader(false),
  leaseOfTasks: leader(true),
  countedFromResponse,
  forgottenKey: retry(1e9),
  betweenHiddenLifetimes: retry(120_000),
  betweenEndsThatAgree,
  betweenStoredExpiries,
  checkedBeforeSleep,
};
