/** Programs whose bugs need time to pass before a reading of the clock, with no timer that would end the wait. */

import { describe, expect, test } from 'vitest';
import { CYCLE, PHASES, timeOfPhase } from '../../../checker/async/tasks/moments.ts';
import { check } from '../../../checker/commands/library/check.ts';
import { matchers } from '../../../checker/commands/library/matchers.ts';
import { type Program, program, sleep } from './programs.ts';
import { checkProgram, specOfProgram } from './specs.ts';

class Audit {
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

const token = program({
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

const memoryTtl = program({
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

const LEASE = 30_000;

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

const twoExpiries = program({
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

const hiddenWindow = program({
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

/** Each with the largest `longestCall` that its report prints. */
const BROKEN: Readonly<Record<string, readonly [Program, number]>> = {
  'an expiry inside a token': [token, 299_999],
  'a lifetime in memory': [memoryTtl, 59_999],
  midnight: [midnight, 0],
  "a lease by the fake's clock": [leader(false), LEASE - 1],
  'a lease by the clocks of the tasks': [leader(true), LEASE - 1],
  'a lease that is counted from the response': [countedFromResponse, 0],
  'a key that is forgotten': [retry(1e9), 58_999],
  'a window between two hidden lifetimes': [retry(120_000), 58_999],
  'a window between two ends that agree': [hiddenWindow, 300_000],
  'a window between two stored expiries': [twoExpiries, 60_000],
  'a reading in the callback of a timer': [checkedBeforeSleep, LEASE - 101],
};

/** The corrections that every change must leave without a false alarm under slow calls. */
const IN_GATE = new Set<Program>([memoryTtl, countedFromResponse, twoExpiries, checkedBeforeSleep]);

test.each([Date.UTC(2030, 0), 1_799_443_200_000, 1_799_999_999_999])(
  'the sample of dates after %i is complete',
  (origin) => {
    const dates = PHASES.map((phase) => new Date(origin + timeOfPhase(phase, 0, origin)));
    const countOf = (partOf: (date: Date) => number) => new Set(dates.map(partOf)).size;
    expect(countOf((date) => date.getUTCMinutes())).toBe(60);
    expect(countOf((date) => date.getUTCHours())).toBe(24);
    expect(countOf((date) => date.getUTCDay())).toBe(7);
    expect(dates.filter((date) => +date <= origin || +date > origin + CYCLE)).toEqual([]);
  },
);

describe.each([false, true])('live: %s', (isLive) => {
  test.each(Object.entries(BROKEN))(
    '%s is found, and its line excludes it',
    async (_, [broken, longestCall]) => {
      const subject = specOfProgram(broken, { isFixed: false, isLive });
      const { message } = await matchers.toHold.call({ isNot: false }, subject);
      const line = longestCall > 0 ? `longestCall: ${longestCall}` : 'slowCall: 0';
      expect(message()).toContain(`\nfaults: { ${line} },`);
      expect((await check(subject, { set: { longestCall } })).verdict).toBe('HOLDS');
      expect((await check(subject, { set: { longestCall: longestCall + 1 } })).verdict).toBe(
        'VIOLATED',
      );
    },
  );

  for (const [name, [broken]] of Object.entries(BROKEN))
    test(`the correction of ${name} holds`, {
      tags: IN_GATE.has(broken) ? [] : ['full'],
    }, async () => {
      expect((await checkProgram(broken, { isFixed: true, isLive })).verdict).toBe('HOLDS');
    });

  test.each([
    [/, on Sun, .* UTC/, (date: Date) => date.getUTCDay() === 0],
    [/, on .* \d\d:17 UTC/, (date: Date) => date.getUTCMinutes() === 17],
  ])('a bug that needs a date is found: %s', async (line, isSpecial) => {
    const { counterexample } = await checkProgram(onDate(isSpecial), { isFixed: false, isLive });
    expect(counterexample?.text).toMatch(line);
  });

  test('a pause strikes a task that only sleeps', async () => {
    const cron = program({
      about: 'a reminder is sent in its minute',
      world: () => ({ audit: new Audit() }),
      tasks: {
        async ann({ audit }) {
          const due = Date.now() + 60_000;
          await sleep(60_000);
          await audit.write(Date.now() - due < 60_000 ? 'sent' : 'skipped');
        },
      },
      isOk: ({ audit }) => !audit.lines.includes('skipped'),
    });
    const verdictWith = async (pause: number) =>
      (await checkProgram(cron, { isFixed: false, isLive, set: { pause } })).verdict;
    expect([await verdictWith(0), await verdictWith(1)]).toEqual(['HOLDS', 'VIOLATED']);
  });

  test('longestCall limits one call whatever the budget, but no pause', async () => {
    const verdictWith = async (set: Record<string, number>) =>
      (
        await checkProgram(memoryTtl, {
          isFixed: false,
          isLive,
          set,
          faults: { longestCall: 40_000 },
        })
      ).verdict;
    expect(await verdictWith({ slowCall: 3 })).toBe('HOLDS');
    expect(await verdictWith({ pause: 1 })).toBe('VIOLATED');
  });
});
