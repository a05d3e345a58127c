import { expect, test } from 'vitest';
import { passingText } from '../../../checker/async/tasks/time.ts';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, invariant, spec } from '../../../checker/index.ts';

class Db {
  async read() {
    return 1;
  }
}

async function yielding({ db }: { db: Db }) {
  await new Promise(setImmediate);
  return db.read();
}

test.each([
  [
    'snapshots',
    inEveryOrder({ name: 'yields', world: { db: new Db() }, tasks: { ann: yielding } }),
  ],
  [
    'live fakes',
    inEveryOrder({ name: 'yields', world: () => ({ db: new Db() }), tasks: { ann: yielding } }),
  ],
])('with %s, a trace calls an immediate by its name', async (_, model) => {
  const { counterexample } = await check(
    spec(model, {
      about: 'yields',
      properties: [invariant('runs', ({ ann }) => ann.at !== 'done')],
    }),
  );
  expect(counterexample?.text).toContain('an immediate runs');
});

test('one millisecond is a singular', () => {
  expect([1, 2, 60_001].map(passingText)).toEqual(['1 ms passes', '2 ms pass', '1 min 1 ms pass']);
});

const ping = (): unknown => setTimeout(ping, 25_000);

test.each([
  ['a chain of timeouts', ping],
  ['an interval', () => setInterval(() => {}, 25_000)],
])('%s that outlives its task is named as the cause of the cut-off', async (_, start) => {
  const model = inEveryOrder({
    name: 'forgets',
    world: () => ({ db: new Db() }),
    tasks: { test: ({ db }) => start() && db.read() },
  });
  const { diagnostics } = await check(
    spec(model, { about: 'forgets', properties: [atEnd('ends', () => true)] }),
    { set: { lateStart: 0, slowCall: 0, preemptions: 0 } },
  );
  const text = JSON.stringify(diagnostics.find(({ code }) => code === 'task-cut-off'));
  expect(text).toMatch(
    /test had returned, but a 25000 ms timer at \S*timer-wording\.test\.ts:\d+ kept/,
  );
  expect(text).not.toContain('maxSteps');
});
