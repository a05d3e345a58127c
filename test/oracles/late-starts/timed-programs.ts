/**
 * Everyday programs with timeouts, intervals, lifetimes and random numbers. This file does not import Holds, so plain Node.js can run the
 * same code.
 */

import { type KeyStore, type Milliseconds, type Program, program, sleep } from './programs.ts';

const priceCache = program({
  about: 'everyone gets the price',
  speedUp: 600,
  world: () => ({ prices: { get: async (sku: string) => sku.length * 100 } }),
  server({ prices }, isFixed, ms) {
    let entry: { readonly expires: number; readonly price: Promise<number> } | undefined;
    async function price() {
      if (entry && entry.expires > Date.now()) return entry.price;
      if (entry && !isFixed) return undefined;
      entry = { expires: Date.now() + ms(60_000), price: prices.get('tea') };
      return entry.price;
    }
    return { ann: price, bob: price };
  },
  isOk: (_, results) => Object.values(results).every((price) => price === 300),
});

class Auth {
  current = 1;
  isReused = false;
  async refresh(token: number) {
    this.isReused ||= token !== this.current;
    return ++this.current;
  }
}

const singleUseToken = program({
  about: 'no refresh token is used twice',
  speedUp: 36_000,
  world: () => ({ auth: new Auth() }),
  server({ auth }, isFixed, ms) {
    let [token, expiresAt] = [1, Date.now() + ms(3_600_000)];
    let refreshing: Promise<void> | undefined;
    async function refresh() {
      token = await auth.refresh(token);
      [expiresAt, refreshing] = [Date.now() + ms(3_600_000), undefined];
    }
    async function call() {
      if (Date.now() < expiresAt - ms(30_000)) return;
      refreshing = (isFixed && refreshing) || refresh();
      await refreshing;
    }
    return { ann: call, bob: call };
  },
  isOk: ({ auth }) => !auth.isReused,
});

class Sessions {
  exists = true;
  async load() {
    return this.exists;
  }
  async save() {
    this.exists = true;
  }
  async touch() {}
  async destroy() {
    this.exists = false;
  }
}

/** The bug needs a request in the second half of a lifetime that only the server's memory has. */
const slidingSession = program({
  about: 'a logout is final',
  speedUp: 1500,
  world: () => ({ sessions: new Sessions() }),
  server({ sessions }, isFixed, ms) {
    const lifetime = ms(1_800_000);
    let expires = Date.now() + lifetime;
    async function view() {
      if (Date.now() > expires || !(await sessions.load())) return;
      if (expires - Date.now() >= lifetime / 2) return;
      expires = Date.now() + lifetime;
      await (isFixed ? sessions.touch() : sessions.save());
    }
    return { view, logout: () => sessions.destroy() };
  },
  isOk: ({ sessions }, results) => !('logout' in results && sessions.exists),
});

class Log<Entry> {
  entries: Entry[] = [];
  async add(entry: Entry) {
    this.entries.push(entry);
  }
  async addOnce(entry: Entry) {
    if (!this.entries.includes(entry)) this.entries.push(entry);
  }
  async isEmpty() {
    return this.entries.length === 0;
  }
}

const tokenBucket = program({
  about: 'calls are a second apart',
  speedUp: 10,
  world: () => ({ api: new Log<number>() }),
  server({ api }, isFixed, ms) {
    let [tokens, last] = [1, Date.now()];
    async function send() {
      const now = Date.now();
      tokens = Math.min(isFixed ? 1 : Infinity, tokens + (now - last) / ms(1000));
      last = now;
      if (tokens < 1) return;
      tokens--;
      await api.add(now / ms(1000));
    }
    return { ann: send, bob: send };
  },
  isOk: ({ api }) => Math.abs((api.entries[0] ?? 0) - (api.entries[1] ?? Infinity)) >= 0.999,
});

/** The broken loader never sends a second batch, so its caller hangs. */
export const batchLoader = program({
  about: 'bob gets his row',
  world: () => ({ users: { byIds: async (ids: number[]) => ids.map((id) => `user ${id}`) } }),
  server({ users }, isFixed) {
    const queue: { readonly id: number; resolve(row: unknown): void }[] = [];
    let isScheduled = false;
    async function dispatch() {
      const batch = queue.splice(0);
      if (isFixed) isScheduled = false;
      const rows = await users.byIds(batch.map(({ id }) => id));
      for (const [index, { resolve }] of batch.entries()) resolve(rows[index]);
    }
    const load = (id: number) => () =>
      new Promise((resolve) => {
        queue.push({ id, resolve });
        if (!isScheduled) setTimeout(dispatch, 10);
        isScheduled = true;
      });
    return { ann: load(1), bob: load(2) };
  },
  isOk: (_, { bob = 'user 2' }) => bob === 'user 2',
});

class Cell<Value> {
  value: Value;
  constructor(value: Value) {
    this.value = value;
  }
  async get() {
    return this.value;
  }
  async put(value: Value) {
    this.value = value;
  }
  async swap(expected: Value, value: Value) {
    const isExpected = this.value === expected;
    if (isExpected) this.value = value;
    return isExpected;
  }
}

const autosave = program({
  about: 'clean means saved',
  speedUp: 5,
  world: () => ({ doc: new Cell(0) }),
  server({ doc }, isFixed, ms) {
    let [version, isDirty, isSaving] = [0, false, false];
    let timer: NodeJS.Timeout | undefined;
    async function save() {
      if (isFixed && isSaving) return;
      isSaving = true;
      while (isDirty) {
        isDirty = !isFixed;
        await doc.put(version);
        isDirty &&= isFixed;
      }
      isSaving = false;
    }
    async function edit() {
      [version, isDirty] = [version + 1, true];
      clearTimeout(timer);
      timer = setTimeout(save, ms(500));
    }
    return {
      first: edit,
      second: edit,
      get shown() {
        return isDirty || isSaving ? 'unsaved' : version;
      },
    };
  },
  isOk: ({ doc }, _, shown = 'unsaved') => shown === 'unsaved' || shown === doc.value,
});

const breaker = program({
  about: 'one probe at a time',
  speedUp: 300,
  world: () => ({ upstream: { call: async () => false } }),
  server({ upstream }, isFixed, ms) {
    let [openedAt, probes] = [performance.now(), 0];
    async function call() {
      if (performance.now() - openedAt < ms(30_000) || (isFixed && probes > 0)) return;
      probes++;
      if (!(await upstream.call())) openedAt = performance.now();
      probes--;
    }
    return {
      ann: call,
      bob: call,
      get shown() {
        return probes;
      },
    };
  },
  isOk: (_world, _results, probes) => probes !== 2,
});

class Printer {
  jobs = 0;
  async add(jobs: number) {
    this.jobs += jobs;
  }
}

const print =
  (me: string) =>
  async (
    { redis, printer }: { redis: KeyStore; printer: Printer },
    isFixed: boolean,
    ms: Milliseconds,
  ) => {
    if (!(await redis.set('lock', me, 'PX', ms(30_000), 'NX'))) return;
    await printer.add(1);
    for (let page = 0; page < 2; page++) {
      await sleep(ms(20_000));
      if (isFixed) await redis.pexpire('lock', ms(30_000));
    }
    await printer.add(-1);
    await redis.del('lock');
  };

export const unrenewedLease = program({
  about: 'one job at a time',
  longestCall: 5000,
  speedUp: 100,
  usesRedis: true,
  world: () => ({ printer: new Printer() }),
  tasks: { ann: print('ann'), bob: print('bob') },
  isOk: ({ printer }) => printer.jobs < 2,
});

/** The broken programs need a late start. */
export const LATE_STARTS = {
  priceCache,
  singleUseToken,
  slidingSession,
  tokenBucket,
  autosave,
  breaker,
  unrenewedLease,
};

/** Resolves to whether the call has returned in time. */
async function isInTime(call: Promise<unknown>, milliseconds: number): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, milliseconds, false);
  });
  return Promise.race([call.then(() => true), timeout]).finally(() => clearTimeout(timer));
}

const retriedPayment = program({
  about: 'a payment is charged once',
  speedUp: 10,
  world: () => ({ bank: new Log<string>() }),
  tasks: {
    async pay({ bank }, isFixed, ms) {
      for (let attempt = 0; attempt < 3; attempt++) {
        if (await isInTime(bank.addOnce(isFixed ? 'order' : `try ${attempt}`), ms(5000))) return;
        await sleep(ms(100 * 2 ** attempt));
      }
    },
  },
  isOk: ({ bank }) => bank.entries.length < 2,
});

/** The first attempt outlasts its timeout, the backoff and the retry, and then undoes a later write. */
const overtakenAttempt = program({
  about: 'the last write stays',
  speedUp: 10,
  world: () => ({ order: new Cell('new') }),
  tasks: {
    async ship({ order }, isFixed, ms) {
      const pay = () => (isFixed ? order.swap('new', 'paid') : order.put('paid'));
      while (!(await isInTime(pay(), ms(5000)))) await sleep(ms(100));
      await order.put('shipped');
    },
  },
  isOk: ({ order }, results) => !('ship' in results) || order.value === 'shipped',
});

const leakedConnection = program({
  about: 'no connection leaks',
  speedUp: 2,
  world: () => ({ pool: new Printer() }),
  tasks: {
    async job({ pool }, isFixed, ms) {
      const acquired = pool.add(1);
      const isBusy = await Promise.race([acquired, sleep(ms(200)).then(() => true)]);
      if (isBusy && !isFixed) return;
      await acquired;
      await pool.add(-1);
    },
  },
  isOk: ({ pool }, results) => !('job' in results) || pool.jobs === 0,
});

const heartbeat = program({
  about: 'stopped is final',
  speedUp: 5,
  world: () => ({ registry: new Log<string>() }),
  tasks: {
    async worker({ registry }, isFixed, ms) {
      let beat = Promise.resolve();
      const timer = setInterval(() => {
        beat = beat.then(() => registry.add('alive'));
      }, ms(1000));
      await registry.isEmpty();
      clearInterval(timer);
      if (isFixed) await beat;
      await registry.add('stopped');
    },
  },
  isOk: ({ registry }) => !registry.entries.slice(0, -1).includes('stopped'),
});

const abortable = (call: Promise<unknown>, signal: AbortSignal) =>
  new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason));
    call.then(resolve, reject);
  });

/** @param onTimeout the state of an order whose charge has timed out; without one, the error escapes */
export function payment(onTimeout: (isFixed: boolean) => string | undefined) {
  const world = () => ({ charges: new Log<string>(), order: new Cell('new') });
  async function pay(
    { charges, order }: ReturnType<typeof world>,
    isFixed: boolean,
    ms: Milliseconds,
  ) {
    if (!(await order.swap('new', 'paying'))) return;
    try {
      await abortable(charges.addOnce('order'), AbortSignal.timeout(ms(5000)));
    } catch (error) {
      const state = onTimeout(isFixed);
      if (state === undefined) throw error;
      return order.put(state);
    }
    await order.put('paid');
  }
  return program({
    about: 'a failed order is not charged',
    speedUp: 50,
    world,
    tasks: { ann: pay, bob: pay },
    isOk: ({ charges, order }) => order.value !== 'failed' || charges.entries.length === 0,
  });
}

/** One signal covers the whole handler, so it is older than the call that outlasts it. */
const handlerDeadline = (backoff: number) =>
  program({
    about: 'the answer is true',
    speedUp: 10,
    world: () => ({ stock: new Log<string>() }),
    tasks: {
      async ann({ stock }, isFixed, ms) {
        const signal = AbortSignal.timeout(ms(5000));
        await stock.isEmpty();
        if (backoff > 0) await sleep(ms(backoff));
        const onTimeout = () => (isFixed ? 'unknown' : 'nothing was reserved');
        return abortable(stock.add('book'), signal).catch(onTimeout);
      },
    },
    isOk: ({ stock }, { ann }) => ann !== 'nothing was reserved' || stock.entries.length === 0,
  });

const poolOfOne = program({
  about: 'the connection is free in the end',
  speedUp: 20,
  world: () => ({ db: new Log<string>() }),
  server({ db }, isFixed, ms) {
    let free = 1;
    const waiters = new Set<() => void>();
    async function acquire(): Promise<boolean> {
      if (free > 0) return free-- > 0;
      let wake = () => {};
      const woken = new Promise<void>((resolve) => {
        wake = resolve;
      });
      waiters.add(wake);
      const isWoken = await isInTime(woken, ms(2000));
      if (isFixed) waiters.delete(wake);
      return isWoken;
    }
    async function run() {
      if (!(await acquire())) return;
      await db.add('row');
      const [wake] = waiters;
      if (wake && waiters.delete(wake)) wake();
      else free++;
    }
    return {
      ann: run,
      bob: run,
      get shown() {
        return free;
      },
    };
  },
  isOk: (_, results, free) => Object.keys(results).length < 2 || free === 1,
});

/** A poller that overlaps itself, unless it has a flag. @param rounds after how many it stops */
export const outbox = (rounds?: number) =>
  program({
    about: 'a row is published once',
    speedUp: 1000 / 300,
    world: () => ({ row: new Cell('absent'), bus: new Log<string>() }),
    tasks: {
      api: ({ row }) => row.put('unsent'),
      async relay({ row, bus }, isFixed, ms) {
        let isBusy = false;
        const timer = setInterval(async () => {
          if (isFixed && isBusy) return;
          isBusy = true;
          if ((await row.get()) === 'unsent') await bus.add('row').then(() => row.put('sent'));
          isBusy = false;
        }, ms(1000));
        if (rounds === undefined) return;
        await sleep(ms(1000 * (rounds + 0.5)));
        clearInterval(timer);
      },
    },
    isOk: ({ bus }) => bus.entries.length < 2,
  });

const increment =
  (me: string) =>
  async ({ redis, count }: { redis: KeyStore; count: Cell<number> }, isFixed: boolean) => {
    for (
      let tries = 0;
      !(await redis.set('lock', me, 'PX', isFixed ? 30_000 : 30, 'NX'));
      tries++
    ) {
      if (tries === 3) return false;
      await sleep(50);
    }
    await count.put((await count.get()) + 1);
    if ((await redis.get('lock')) === me) await redis.del('lock');
    return true;
  };

/** The broken lock lives for less than the delay of a retry. */
export const lockWithLifetime = (names: readonly string[]) =>
  program({
    about: 'no update is lost',
    longestCall: 20_000,
    usesRedis: true,
    world: () => ({ count: new Cell(0) }),
    tasks: Object.fromEntries(names.map((name) => [name, increment(name)])),
    isOk: ({ count }, results) => count.value >= Object.values(results).filter(Boolean).length,
  });

/** The broken programs need a slow call. */
export const SLOW_CALLS = {
  retriedPayment,
  overtakenAttempt,
  leakedConnection,
  heartbeat,
  failedPayment: payment((isFixed) => (isFixed ? 'unknown' : 'failed')),
  deadline: handlerDeadline(0),
  deadlineAfterBackoff: handlerDeadline(100),
  poolOfOne,
  outbox: outbox(3),
  shortLock: lockWithLifetime(['ann', 'bob']),
};

async function claim({ claims }: { claims: Log<string> }, isFixed: boolean) {
  await sleep(Math.random() * 1000);
  if (isFixed) await claims.addOnce('job');
  else if (await claims.isEmpty()) await claims.add('job');
}

export const jitter = program({
  about: 'a job is claimed once',
  world: () => ({ claims: new Log<string>() }),
  tasks: { ann: claim, bob: claim },
  isOk: ({ claims }) => claims.entries.length < 2,
});

/** A rare branch reads from a replica that lags. The corrected one only logs. */
export const sampled = (isRare: () => boolean) =>
  program({
    about: 'a task reads its write',
    world: () => ({ primary: new Cell(0), replica: new Cell(0), log: new Log<string>() }),
    tasks: {
      async ann({ primary, replica, log }, isFixed) {
        await primary.put(1);
        if (!isRare()) return primary.get();
        return isFixed ? log.add('sampled').then(() => primary.get()) : replica.get();
      },
    },
    isOk: (_, { ann }) => ann !== 0,
  });

async function signUp({ users }: { users: Log<string> }, isFixed: boolean) {
  if (!(await users.isEmpty())) return undefined;
  const createdAt = new Date();
  await (isFixed ? users.addOnce('ann') : users.add('ann'));
  return createdAt;
}

export const timestampedSignUp = program({
  about: 'there is one user',
  world: () => ({ users: new Log<string>() }),
  tasks: { ann: signUp, bob: signUp, cem: signUp },
  isOk: ({ users }) => users.entries.length < 2,
});

async function addWithRetries({ count }: { count: Cell<number> }) {
  for (let attempt = 0; attempt < 5; attempt++) {
    const seen = await count.get();
    if (await count.swap(seen, seen + 1)) return;
    await sleep(100 * 2 ** attempt + Math.random() * 100);
  }
  throw new Error('too much contention');
}

const optimisticRetries = program({
  about: 'every increment counts',
  world: () => ({ count: new Cell(0) }),
  tasks: { ann: addWithRetries, bob: addWithRetries, cem: addWithRetries },
  isOk: ({ count }, results) => count.value >= Object.keys(results).length,
});

/** Its uses of the clock decide nothing. */
const timedHandler = program({
  about: 'every request gets the setting',
  world: () => ({ setting: new Cell(7), log: new Log<string>() }),
  server({ setting, log }) {
    let cached = { value: 0, until: 0 };
    async function handle() {
      const start = Date.now();
      if (cached.until < start) cached = { value: await setting.get(), until: start + 60_000 };
      await log.add(`took ${Date.now() - start} ms at ${new Date().toISOString()}`);
      return cached.value;
    }
    return { ann: handle, bob: handle };
  },
  isOk: (_, results) => Object.values(results).every((value) => value === 7),
});

/** Programs without a broken form. */
export const CORRECT: Readonly<Record<string, Program>> = {
  optimisticRetries,
  timedHandler,
  lockOfThree: lockWithLifetime(['ann', 'bob', 'cem']),
};
