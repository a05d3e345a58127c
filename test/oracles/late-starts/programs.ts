/**
 * Everyday programs that batch, debounce, cache or expire, each broken and corrected. This file does not import Holds, so plain Node.js
 * can run the same code.
 */

export const sleep = (milliseconds: number) =>
  new Promise((resolve) => setTimeout(resolve, milliseconds));

/** The results of the calls that have ended, by their names. */
export type Results = Readonly<Record<string, unknown>>;

/** The part of a Redis client that the programs use. */
export interface KeyStore {
  set(key: string, value: string | number, ...options: (string | number)[]): Promise<unknown>;
  get(key: string): Promise<string | null>;
  del(key: string): Promise<unknown>;
  incr(key: string): Promise<number>;
  pexpire(key: string, milliseconds: number): Promise<unknown>;
}

/** Scales a duration by the program's `speedUp`. */
export type Milliseconds = (duration: number) => number;

export interface Program<World = Readonly<Record<string, object>>> {
  /** The name of the property. */
  readonly about: string;
  /** The fakes. Every program also gets `redis`. */
  world(): World;
  /** One server with its requests and getters, or else separate tasks. */
  server?(world: World, isFixed: boolean, ms: Milliseconds): object;
  readonly tasks?: Readonly<Record<string, Task<World>>>;
  readonly usesRedis?: true;
  /** The milliseconds within which the corrected program assumes that every call returns. */
  readonly longestCall?: number | undefined;
  /** How many times faster its durations pass in plain Node.js. */
  readonly speedUp?: number;
  /** The invariant. `shown` is the value of the server's getter of that name. */
  isOk(world: World, results: Results, shown: unknown): boolean;
}

type Task<World> = {
  run(
    world: World & { readonly redis: KeyStore },
    isFixed: boolean,
    ms: Milliseconds,
  ): Promise<unknown>;
}['run'];

export const program = <World extends Readonly<Record<string, object>>>(
  definition: Program<NoInfer<World>> & { world(): World },
): Program<World> => definition;

const lacks = (result: string) => (_: unknown, results: Results) =>
  !Object.values(results).includes(result);

class Disk {
  lines: string[] = [];
  writes = 0;
  async append(lines: string[]) {
    this.lines.push(...lines);
    this.writes++;
  }
}

export const batchLogger = program({
  about: 'an acknowledged line is on disk',
  world: () => ({ disk: new Disk() }),
  server({ disk }, isFixed) {
    let batch: string[] = [];
    let flushed: Promise<void> | undefined;
    async function flush() {
      await sleep(50);
      const lines = [...batch];
      if (isFixed) [batch, flushed] = [[], undefined];
      await disk.append(lines);
      if (!isFixed) [batch, flushed] = [[], undefined];
    }
    async function log(line: string) {
      batch.push(line);
      flushed ??= flush();
      await flushed;
    }
    return { ann: () => log('ann'), bob: () => log('bob') };
  },
  isOk: ({ disk }, results) => Object.keys(results).every((name) => disk.lines.includes(name)),
});

class Doc {
  text = '';
  async save(text: string) {
    this.text = text;
  }
}

const debouncedSave = program({
  about: 'when nothing is left to save, the document has the latest text',
  world: () => ({ doc: new Doc() }),
  server({ doc }, isFixed) {
    let [text, isDirty] = ['', false];
    let timer: NodeJS.Timeout | undefined;
    async function save() {
      if (!isDirty) return;
      const saved = text;
      await doc.save(saved);
      if (!isFixed || text === saved) isDirty = false;
    }
    const edit = (letter: string) => () => {
      text += letter;
      isDirty = true;
      clearTimeout(timer);
      timer = setTimeout(save, 200);
    };
    return {
      ann: edit('a'),
      bob: edit('b'),
      get shown() {
        return isDirty ? null : text;
      },
    };
  },
  isOk: ({ doc }, _, saved) => !saved || doc.text === saved,
});

/** Its bug also needs a save that is slower than the timer. */
const overlappingSaves = program({
  ...debouncedSave,
  server({ doc }, isFixed) {
    let [text, pending, saving] = ['', 0, Promise.resolve()];
    let timer: NodeJS.Timeout | undefined;
    async function save() {
      timer = undefined;
      saving = isFixed ? saving.then(() => doc.save(text)) : doc.save(text);
      await saving;
      pending--;
    }
    const edit = (letter: string) => () => {
      text += letter;
      if (timer) clearTimeout(timer);
      else pending++;
      timer = setTimeout(save, 40);
    };
    return {
      ann: edit('a'),
      bob: edit('b'),
      get shown() {
        return pending === 0 ? text : null;
      },
    };
  },
});

class Api {
  calls: string[] = [];
  async call(name: string) {
    this.calls.push(name);
  }
}

class Db {
  made = 0;
  open: number[] = [];
  async connect() {
    this.open.push(++this.made);
    return this.made;
  }
  async query(id: number) {
    return this.open.includes(id) ? 'rows' : 'closed';
  }
  async close(id: number) {
    this.open = this.open.filter((other) => other !== id);
  }
}

const idleEviction = program({
  about: 'no query uses a closed connection',
  world: () => ({ db: new Db() }),
  server({ db }, isFixed) {
    let connection: Promise<number> | undefined;
    let timer: NodeJS.Timeout | undefined;
    let users = 0;
    async function evict(id: number) {
      if (isFixed) connection = undefined;
      await db.close(id);
      if (!isFixed) connection = undefined;
    }
    async function query() {
      clearTimeout(timer);
      users++;
      connection ??= db.connect();
      const id = await connection;
      const rows = await db.query(id);
      if (--users === 0) timer = setTimeout(() => evict(id), 300);
      return rows;
    }
    return { ann: query, bob: query };
  },
  isOk: lacks('closed'),
});

const circuitBreaker = program({
  about: 'one trial call while half open',
  world: () => ({ api: new Api() }),
  server({ api }, isFixed) {
    let [state, trials, most] = ['open', 0, 0];
    setTimeout(() => {
      state = 'half-open';
    }, 50);
    const call = (name: string) => async () => {
      if (state === 'open' || (isFixed && state === 'half-open' && trials > 0)) return 'rejected';
      const trial = Number(state === 'half-open');
      trials += trial;
      most = Math.max(most, trials);
      await api.call(name);
      trials -= trial;
      state = 'closed';
      return 'ok';
    };
    return {
      ann: call('ann'),
      bob: call('bob'),
      get shown() {
        return most;
      },
    };
  },
  isOk: (_world, _results, trials = 0) => Number(trials) <= 1,
});

class Queue {
  jobs: string[] = [];
  done: string[] = [];
  isAwake = true;
  async push(job: string) {
    this.jobs.push(job);
    return this.isAwake;
  }
  async take() {
    const job = this.jobs.shift();
    if (job) this.done.push(job);
    return job;
  }
  async retire(onlyIfEmpty: boolean) {
    if (onlyIfEmpty && this.jobs.length > 0) return false;
    this.isAwake = false;
    return true;
  }
}

const idleWorker = program({
  about: 'a job that a waking worker has accepted is done',
  world: () => ({ queue: new Queue() }),
  tasks: {
    async worker({ queue }, isFixed) {
      for (;;) {
        while (await queue.take());
        await sleep(50);
        if (!(await queue.take()) && (await queue.retire(isFixed))) return 'retired';
      }
    },
    producer: async ({ queue }) => ((await queue.push('job')) ? 'accepted' : 'start a worker'),
  },
  isOk: ({ queue }, { worker, producer }) =>
    worker === undefined || producer !== 'accepted' || queue.done.length === 1,
});

const DAY = 86_400_000;

/** The broken one gives the lifetime of a day in seconds to PX. It returns the time of its charge. */
const webhook: Task<{ api: Api }> = async ({ redis, api }, isFixed) => {
  if (!(await redis.set('seen', '1', isFixed ? 'EX' : 'PX', DAY / 1000, 'NX'))) return 'seen';
  const time = Date.now();
  await api.call('charge');
  return time;
};

/** The key expires by design, so the property allows for a charge on another day. */
export const idempotencyKey = program({
  about: 'a webhook that comes twice in a day charges once',
  longestCall: 0,
  world: () => ({ api: new Api() }),
  usesRedis: true,
  tasks: { first: webhook, second: webhook },
  isOk: (_, { first, second }) => !(Math.abs(Number(first) - Number(second)) < DAY),
});

/** A value with a lifetime is recomputed under a lock, which the broken one never releases. */
const reader: Task<object> = async ({ redis }, isFixed) => {
  for (let attempt = 0; attempt < 2; attempt++) {
    if (await redis.get('report')) return 'cached';
    if (await redis.set('lock', '1', 'NX')) {
      await redis.set('report', 'r', 'PX', 100);
      if (isFixed) await redis.del('lock');
      return 'computed';
    }
    await sleep(60);
  }
  return 'gave up';
};

export const recompute = program({
  about: 'every reader gets a report',
  world: () => ({}),
  usesRedis: true,
  tasks: { ann: reader, bob: reader },
  isOk: lacks('gave up'),
});

export const PROGRAMS = {
  batchLogger,
  debouncedSave,
  overlappingSaves,
  idleEviction,
  circuitBreaker,
  idleWorker,
  idempotencyKey,
  recompute,
} satisfies Record<string, Program>;

const hit: Task<object> = async ({ redis }) => {
  await redis.set('hits', 0, 'PX', 100, 'NX');
  return (await redis.incr('hits')) <= 2 ? 'passed' : 'limited';
};

export const twoOfThree = program({
  about: 'at most two of three calls pass',
  world: () => ({}),
  usesRedis: true,
  tasks: { ann: hit, bob: hit, cat: hit },
  isOk: (_, results) => Object.values(results).filter((one) => one === 'passed').length <= 2,
});

const expecting = <World extends Readonly<Record<string, object>>>(
  original: Program<World>,
  about: string,
  isOk: Program<World>['isOk'],
): Program<World> => ({ ...original, about, isOk });

/** Correct programs whose properties assume that the requests arrive together. */
export const TOGETHER: readonly Program[] = [
  expecting(batchLogger, 'two lines make one write', ({ disk }) => disk.writes <= 1),
  twoOfThree,
  expecting(circuitBreaker, 'an open circuit rejects all', ({ api }) => api.calls.length === 0),
];
