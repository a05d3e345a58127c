import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WaitLimit } from '../../../../checker/async/servers/waiting.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => void vi.useRealTimers());

/** The second at which each measure is taken within two minutes. */
function measuresOf(limit: WaitLimit): readonly string[] {
  const measures: string[] = [];
  let second = 0;
  limit.waits = {
    awaited: 'db',
    stopExecution: ({ message }) => measures.push(`${second}: ${message}`),
    abandonWaits: () => measures.push(`${second}: abandon`),
  };
  while (second++ < 120) vi.advanceTimersByTime(1000);
  limit.stop();
  return measures.slice(0, 3);
}

const stepping = (limit: WaitLimit): WaitLimit => Object.assign(limit, { progress: () => ({}) });

test('a check that takes steps, or waits for another one, has no limit of its own', () => {
  expect(measuresOf(stepping(new WaitLimit()))).toEqual([]);
  const queued = new WaitLimit();
  void queued.awaitOtherCheck('another check', new Promise(() => {}));
  expect(measuresOf(queued)).toEqual([]);
});

test('a check that stalls is stopped, and then forced to end', () => {
  expect(measuresOf(new WaitLimit())).toEqual([
    '60: After 60 seconds without a step, the check was still waiting for db.',
    '70: abandon',
    '80: abandon',
  ]);
});

test('after the time limit or Ctrl-C, only an execution that takes steps gets time to finish', () => {
  expect(measuresOf(new WaitLimit(0))[0]).toMatch(/^2: At the time limit/);
  expect(measuresOf(stepping(new WaitLimit(Infinity, AbortSignal.abort())))[0]).toMatch(
    /^10: When it was interrupted/,
  );
});
