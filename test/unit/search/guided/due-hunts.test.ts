import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { DueHunts } from '../../../../checker/search/guided/due-hunts.ts';

/** Hunts whose results are their names. One on an idle core runs until `end` is called. */
async function start(cores: number, names: readonly string[], isStopped = () => false) {
  const hunts = new DueHunts<string>((name) => name.startsWith('bug'), isStopped);
  const running = new Map<string, () => void>();
  const inThread: string[] = [];
  for (const name of names)
    hunts.add({
      runOnIdleCore: async () =>
        running.size < cores
          ? new Promise<string>((resolve) => running.set(name, () => resolve(name)))
          : undefined,
      async runInThread() {
        inThread.push(name);
        return name;
      },
    });
  await setImmediate();
  const end = (name: string) => {
    running.get(name)!();
    running.delete(name);
    return setImmediate();
  };
  return { hunts, running, inThread, end };
}

test('the earliest hunt with a bug wins, even if a later one ends first', async () => {
  const { hunts, end } = await start(2, ['bug 1', 'bug 2']);
  await end('bug 2');
  expect(hunts.isDecided).toBe(true);
  const winner = hunts.finish();
  await end('bug 1');
  expect(await winner).toBe('bug 1');
});

test('a hunt takes over the core of an earlier one, without pausing the search', async () => {
  const { hunts, running, end } = await start(1, ['first', 'second']);
  expect(hunts.needsThread).toBe(false);
  await end('first');
  expect([...running.keys()]).toEqual(['second']);
});

test('without an idle core, hunts run in order in the thread, up to the first bug', async () => {
  const { hunts, inThread } = await start(0, ['first', 'bug', 'third']);
  expect([hunts.needsThread, inThread]).toEqual([true, []]);
  expect(await hunts.finish()).toBe('bug');
  expect(inThread).toEqual(['first', 'bug']);
});

test.each([
  ['bug 1', 'bug 1'],
  ['nothing', undefined],
])('after Ctrl-C, a running hunt still reports %s, and no other begins', async (name, winner) => {
  const { hunts, end } = await start(1, [name, 'bug 2'], () => true);
  await end(name);
  expect(await hunts.finish()).toBe(winner);
});
