/** Compares the search that a probe prunes with the unpruned one, on random programs with live fakes. */

import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { WaitSurvey } from '../../../checker/async/reexecution/search/wait-survey.ts';
import { PHASES, ROUND_LENGTHS } from '../../../checker/async/tasks/moments.ts';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../checker/index.ts';
import { hasNewSeed } from '../../support/samples.ts';

const LIFETIME = 60_000;

class Store {
  values = [0, 0];
  stamps = [Date.now(), Date.now()];
  async add(key: number) {
    return ++this.values[key]!;
  }
  async touch(key: number, time = Date.now()) {
    this.stamps[key] = time;
  }
  async stampOf(key: number) {
    return this.stamps[key]!;
  }
  async isOld(key: number) {
    return Date.now() - this.stamps[key]! > LIFETIME;
  }
}

/** The variables of a task. */
interface Locals {
  count: number;
  since: number;
  /** Whether the last check has found something old. */
  wasOld: boolean;
  marks: string;
}

type Operation = (store: Store, key: number, locals: Locals) => Promise<unknown>;

const mark = (locals: Locals, isDue: boolean) => {
  locals.marks += isDue ? '!' : '';
};

/** Most of the conditions need a count that only some orders give, so that time often matters only in a race. */
const OPERATIONS = {
  add: async (store, key, locals) => Object.assign(locals, { count: await store.add(key) }),
  touch: (store, key) => store.touch(key),
  send: (store, key) => store.touch(key, Date.now()),
  note: async (store, key, locals) => {
    locals.since = Date.now();
    await store.add(key);
  },
  ask: async (store, key, locals) => mark(locals, locals.count === 2 && (await store.isOld(key))),
  compare: async (store, key, locals) => {
    const age = -(await store.stampOf(key)) + Date.now();
    mark(locals, locals.count === 2 && age > LIFETIME);
  },
  measure: async (store, key, locals) => {
    const count = await store.add(key);
    locals.wasOld = Date.now() - locals.since > LIFETIME;
    mark(locals, count === 3 && locals.wasOld);
  },
  // These two show nothing if every call is slow, or if none is.
  recheck: async (store, key, locals) => {
    const start = Date.now();
    const count = await store.add(key);
    const isFast = Date.now() - start < LIFETIME;
    mark(locals, count === locals.count + 2 && isFast && start - locals.since > LIFETIME);
  },
  overlap: async (store, key, locals) => {
    const stamp = await store.stampOf(key);
    mark(locals, stamp > locals.since && stamp === Date.now() && locals.count === 1);
  },
} satisfies Record<string, Operation>;

type Program = readonly (readonly (readonly [keyof typeof OPERATIONS, number])[])[];

const names = Object.keys(OPERATIONS) as (keyof typeof OPERATIONS)[];
const operations = fc.tuple(fc.constantFrom('add', 'add', ...names), fc.nat(1));
const programsOf = (maxLength: number) =>
  fc.array(fc.array(operations, { minLength: 2, maxLength }), {
    minLength: 2,
    maxLength: 2,
  });

function checkProgram(program: Program, isAllowed: (outcome: string) => boolean) {
  const taskOf =
    (index: number) =>
    async ({ store }: { store: Omit<Store, 'values' | 'stamps'> }) => {
      const locals = { count: 0, since: Date.now(), wasOld: false, marks: '' };
      for (const [name, key] of program[index] ?? [])
        await OPERATIONS[name](store as Store, key, locals);
      return `${locals.count}${locals.marks}`;
    };
  const tasks = { ann: taskOf(0), bob: taskOf(1) };
  const model = inEveryOrder({ name: 'random', world: () => ({ store: new Store() }), tasks });
  return check(
    spec(model, {
      about: 'a random program',
      properties: [atEnd('allowed', ({ ann, bob }) => isAllowed(`${ann.result} ${bob.result}`))],
    }),
  );
}

async function outcomesOf(program: Program): Promise<ReadonlySet<string>> {
  const outcomes = new Set<string>();
  await checkProgram(program, (outcome) => Boolean(outcomes.add(outcome)));
  return outcomes;
}

/** Returns whether the probe has pruned the search, and the outcomes whose violations the search then misses. */
async function compare(program: Program) {
  const probe = vi.spyOn(WaitSurvey.prototype, 'ignoresTime');
  try {
    const seen = await outcomesOf(program);
    if (!probe.mock.settledResults.some(({ value }) => value))
      return { isPruned: false, missed: [] };
    probe.mockResolvedValue(false);
    const all = await outcomesOf(program);
    return { isPruned: true, missed: [...all].filter((outcome) => !seen.has(outcome)) };
  } finally {
    probe.mockRestore();
  }
}

test('the probe notices a race that needs one slow call and one fast call', async () => {
  const program: Program = [
    [
      ['add', 1],
      ['add', 0],
      ['recheck', 1],
    ],
    [
      ['recheck', 1],
      ['note', 0],
    ],
  ];
  expect((await checkProgram(program, (outcome) => outcome !== '1! 0')).verdict).toBe('VIOLATED');
});

test('a pass says that it rests on the probe', async () => {
  const { reexecution } = await checkProgram([[['touch', 0]], [['send', 0]]], () => true);
  expect(reexecution?.caveats).toEqual([expect.stringContaining('were only probed')]);
});

test('the probe does not repeat an execution for each reading in a step', async () => {
  let runs = 0;
  const model = inEveryOrder({
    name: 'stamps',
    world: () => ({ store: { async touch() {} } }),
    tasks: {
      async ann({ store }) {
        runs++;
        await store.touch();
        Array.from({ length: 500 }, () => Date.now());
        await store.touch();
      },
    },
  });
  const { reexecution } = await check(spec(model, { about: 'many readings', properties: [] }));
  expect(reexecution?.caveats).toEqual([expect.stringContaining('were only probed')]);
  expect(runs).toBeLessThan(20 + PHASES.length + ROUND_LENGTHS.length);
});

// The unpruned search of a longer program takes many seconds.
test('the probe loses no outcome of random programs', { timeout: 1_800_000 }, async () => {
  const sample = hasNewSeed ? fc.sample(programsOf(3), 20) : fc.sample(programsOf(2), 2);
  let pruned = 0;
  for (const program of sample) {
    const { isPruned, missed } = await compare(program);
    expect(missed, JSON.stringify(program)).toEqual([]);
    pruned += Number(isPruned);
  }
  // The comparison would be empty if the probe pruned nothing. How often it does depends on the seed.
  if (!hasNewSeed) expect(pruned).toBeGreaterThan(0);
});
