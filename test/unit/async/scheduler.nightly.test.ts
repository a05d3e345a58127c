import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, type SubjectOf, spec } from '../../../checker/index.ts';

class Store {
  log: string[] = [];
  leaseEnd = 0;

  async append(entry: string) {
    this.log.push(entry);
  }
  write(entry: string) {
    this.log.push(entry);
  }
  async size() {
    return this.log.length;
  }
  async tryLease() {
    if (Date.now() < this.leaseEnd) return false;
    this.leaseEnd = Date.now() + 10_000;
    return true;
  }
  async awaitLease() {
    if (!(await this.tryLease())) await new Promise(() => {});
  }
}

type Client = Omit<Store, 'log' | 'leaseEnd' | 'write'> & { write(entry: string): unknown };
type Task = (world: { store: Client }) => unknown;

/** Checks an invariant of the log, and returns the outcome followed by the codes of the warnings. */
async function verdictOf(
  tasks: Record<string, Task>,
  holds: (log: readonly string[]) => boolean,
  set = {},
) {
  const model = inEveryOrder({ name: 'log', world: { store: new Store() }, tasks });
  const properties = [
    invariant<SubjectOf<typeof model>>('the log', ({ store }) => holds(store.log)),
  ];
  const { outcome, diagnostics } = await check(spec(model, { about: 'a log', properties }), {
    set,
  });
  const warnings = diagnostics.filter(
    ({ severity, code }) => severity === 'warning' && /task|timer|clock|requests|calls/.test(code),
  );
  return [outcome, ...(outcome === 'holds' ? warnings.map(({ code }) => code) : [])];
}

const hasOneKey = (log: readonly string[]) => new Set(log).size < 2;
const PUNCTUAL = { lateStart: 0, slowCall: 0 };
const RESTART = { crash: 1, restart: 1 };

describe('time', () => {
  test('time passes for a blocked request, exactly until it can continue', async () => {
    const a: Task = async ({ store }) => {
      const start = Date.now();
      await store.awaitLease();
      await store.awaitLease();
      await store.append(`${Date.now() - start}`);
    };
    expect(await verdictOf({ a }, (log) => log[0] !== '10000')).toEqual(['violated']);
  });
});

describe('the clock', () => {
  test('timestamps that are only stored or returned change no verdict', async () => {
    const a: Task = async ({ store }) => {
      await store.append(`began ${Date.now()}`);
      await store.append(`ended ${new Date().toISOString()}`);
      return (await store.tryLease()) && new Date();
    };
    expect(await verdictOf({ a, b: a }, (log) => log.length < 5)).toEqual(['holds']);
  });

  test('a heartbeat that uses up the bound is warned of', async () => {
    const beat: Task = () => void setInterval(() => {}, 1000);
    const a: Task = ({ store }) => sleep(60_000).then(() => store.append('x'));
    expect(await verdictOf({ a, beat }, (log) => log.length === 0, PUNCTUAL)).toEqual([
      'holds',
      'task-cut-off',
    ]);
  });
});

describe('faults', () => {
  test('results stay visible after a crash and a restart', async () => {
    const server = ({ store }: { store: Client }) => {
      let isTaken = false;
      const take = async () => {
        const isFree = (await store.size()) === 0 && !isTaken;
        isTaken = true;
        void store.append('taken');
        return isFree;
      };
      return { ann: take, bob: take };
    };
    const seats = spec(
      inEveryOrder({ name: 'seats', world: { store: new Store() }, tasks: { server } }),
      {
        about: 'a server that responds before it writes',
        properties: [
          invariant('one seat', ({ server: { ann, bob } }) => !ann?.result || !bob?.result),
        ],
      },
    );
    expect((await check(seats)).outcome).toBe('holds');
    expect((await check(seats, { set: RESTART })).outcome).toBe('violated');
  });
});

describe('parallel requests', () => {
  const inParallel =
    (length: number): Task =>
    ({ store }) =>
      Promise.all(Array.from({ length }, () => store.append('x')));

  test('many are explored with fewer preemptions, and a warning', async () => {
    expect(await verdictOf({ a: inParallel(25) }, hasOneKey)).toEqual([
      'holds',
      'many-parallel-requests',
    ]);
  });

  test('synchronous calls stay in order, unless the code waits for them', async () => {
    const isInOrder = (log: readonly string[]) => log[0] !== 'second';
    const ignoring: Task = ({ store }) => void ['first', 'second'].map((one) => store.write(one));
    const waiting: Task = ({ store }) =>
      Promise.all(['first', 'second'].map((one) => store.write(one)));
    expect(await verdictOf({ a: ignoring }, isInOrder)).toEqual(['holds', 'synchronous-calls']);
    expect(await verdictOf({ a: waiting }, isInOrder)).toEqual(['violated']);
  });

  test('a thousand are rejected', async () => {
    await expect(verdictOf({ a: inParallel(1000) }, hasOneKey)).rejects.toThrow('1000 requests');
  });
});
