import { expect, test } from 'vitest';
import { spec, vocabulary } from '../../../../checker/index.ts';
import { runsToDrive } from '../../../../checker/systems/driving/runs-to-drive.ts';
import { warningsOf } from '../../../support/warnings.ts';

const { protocol, role, step, start } = vocabulary<never, 'counter', 'poll'>();

/** An execution of a counter that polls at an interval, and adds if that leaves it time. */
async function counterRun(interval: number) {
  const counter = role<number>({
    initial: () => 0,
    initialTimers: { poll: interval },
    timers: { poll: (n) => step(n, start('poll', interval)) },
    actions: { add: (n) => n < 2 && step(n + 1) },
  });
  const model = protocol({
    name: 'small',
    roles: () => ({ counter: { count: 1, role: counter } }),
  });
  const runs = await runsToDrive(model, spec(model, { about: 'a counter', properties: [] }));
  return runs.find(({ covers }) => covers.includes('counter: add')) ?? runs[0]!;
}

const run = await counterRun(1);
const roles = { counter: { actions: { add: () => {} } } };

test('a compare that returns false fails the test at that step', async () => {
  const drive = (amount: number) => {
    let count = 0;
    return run.drive({
      roles: { counter: { actions: { add: () => (count += amount) } } },
      compare: async ({ counter }) => counter.first() === count,
    });
  };
  await drive(1);
  await expect(drive(7)).rejects.toThrow(/after step 1.*compare returned false/s);
  await expect(run.drive({ roles, compare: () => false })).rejects.toThrow(
    'compare returned false',
  );
});

test('a compare that runs after no step is named', async () => {
  const busy = await counterRun(0);
  expect(await warningsOf(() => busy.drive({ roles, compare: () => {} }))).toMatchInlineSnapshot(`
    [
      "small, "counter: timer poll, sends nothing": compare ran after no step, because a timer was always due, such as poll of counter after step 1 (counter: timer poll fires). The test passes anyway. Start the timer with at least 1 tick, or model it as an action.",
    ]
  `);
});

test('handlers keep their this', async () => {
  const owners = new Set<unknown>();
  function note(this: unknown) {
    owners.add(this);
  }
  const [actions, timers] = [{ add: note }, { poll: note }];
  const driver = { roles: { counter: { actions, timers } }, tick: note, compare: () => {} };
  await run.drive(driver);
  expect(owners).toEqual(new Set([actions, timers, driver]));
});

test('an AbortError is reported as itself, with the steps', async () => {
  const signal = AbortSignal.abort();
  const aborting = { counter: { actions: { add: () => signal.throwIfAborted() } } };
  await expect(run.drive({ roles: aborting, compare: () => {} })).rejects.toBe(signal.reason);
  expect(signal.reason.name).toBe('AbortError');
  expect(signal.reason.message).toMatch(/^The implementation differs .* after step \d.*aborted$/s);
});

test('a driver without compare is rejected', async () => {
  for (const use of [run.drive, run.follow])
    await expect(use(Object({ roles }))).rejects.toThrow('Invalid driver: compare is missing');
});
