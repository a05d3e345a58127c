import { expect, test } from 'vitest';
import { runWithin } from '../../../../checker/search/engine/run-within.ts';

test('a time limit does not include the time for restoring a search from its folder', async () => {
  const searchFor = async (restored: number) => {
    const search = {
      ...{ states: 1, transitions: 1, depth: 1, frontier: 1 },
      restored: { states: 1, seconds: restored },
      stop: () => {
        isStopped = true;
      },
    };
    let isStopped = false;
    let seconds = 0;
    function* turns() {
      while (!isStopped && seconds < 20) {
        seconds++;
        yield;
      }
    }
    const options = { strategy: 'bfs', seed: 0, limits: { seconds: 5 } } as const;
    await runWithin(options, search, turns(), () => seconds);
    return seconds;
  };
  expect(await searchFor(0)).toBe(5);
  expect(await searchFor(8)).toBe(13);
});
