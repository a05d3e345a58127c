/** A timer that makes calls forever does not keep the search from its waits, and the report gives one piece of advice on it. */

import { expect, test } from 'vitest';
import { checkCommand } from '../commands/cli/fake-io.ts';
import { countUntilViolation } from './counts.ts';
import { specOfTasks, type Tasks } from './programs.ts';
import { PUNCTUAL } from './rows.ts';

/** It refreshes a token forever, and stores the bug if the refresh in one round is slow. */
const refreshing = (badRound: number, fail = (): unknown => 'bug'): Tasks => ({
  server({ store }) {
    let round = 0;
    async function refresh() {
      const since = ++round === badRound && Date.now();
      await store.get('token');
      setTimeout(refresh, 60_000);
      if (since && Date.now() - since > 1000) await store.add(fail());
    }
    return { login: refresh };
  },
});

const SETTINGS = { maxSteps: 100, lateStart: 0, preemptions: 0 };

test('a slow call in an early round is found before the later rounds are surveyed', async () => {
  expect(await countUntilViolation(specOfTasks(true, refreshing(3)), SETTINGS)).toBe(48);
});

test('so is an error, which counts only at the end of an execution', async () => {
  const subject = specOfTasks(
    true,
    refreshing(1, () => Object(null).missing.field),
  );
  const { text } = await checkCommand(
    subject,
    '--set=lateStart=0',
    '--set=maxSteps=100',
    '--max-states=100',
  );
  expect(text).toContain('VIOLATED');
});

test('a slow call in a later round is found afterwards', async () => {
  expect(await countUntilViolation(specOfTasks(true, refreshing(48)), SETTINGS)).toBe(44);
});

test('the report names the timer, and only one larger bound', async () => {
  const { text } = await checkCommand(specOfTasks(true, refreshing(0), { faults: PUNCTUAL }));
  expect(text.replaceAll(/\s+/g, ' ')).toMatch(/60000 ms timer at \S*endless-timers\S*:\d+/);
  expect(text.match(/maxSteps=\d+/g)).toEqual(['maxSteps=400']);
});
