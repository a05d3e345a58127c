import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LIMITS } from '../../../checker/language/spec/async-limits.ts';
import { keyOfWait, timingBudgetOf, waitNamed } from '../../../checker/search/trace/wait-names.ts';

test('the reference repeats the table of limits', () => {
  const page = readFileSync('docs/reference/the-search-of-async-code.md', 'utf8');
  const table = page.slice(page.indexOf('## Built-in limits'));
  const rows = [...table.matchAll(/^\| (.+) \| (.+) \|$/gm)].slice(1);
  expect(rows.map(([, subject, caveat]) => [subject?.toLowerCase(), caveat])).toEqual(
    Object.values(LIMITS).map(({ subject, caveat }) => [subject, caveat]),
  );
});

test.each([
  ['wait:late', 'lateStart', 'timer'],
  ['wait:late:past-idle', 'lateStart', 'timer'],
  ['wait:almost', 'lateStart', 'almost'],
  ['wait:halfway', 'lateStart', 'halfway'],
  ['wait:expiry', 'lateStart', 'expiry'],
  ['wait:until-1500.5', 'lateStart', 'change'],
  ['wait:phase-30000', 'lateStart', 'date'],
  ['wait:month-end', 'lateStart', 'limit'],
  ['wait:slow', 'slowCall', 'timer'],
  ['wait:slow-expiry', 'slowCall', 'expiry'],
  ['wait:slow-until-7', 'slowCall', 'change'],
  ['wait:slow-limit', 'slowCall', 'limit'],
])('%s keeps its meaning in saved schedules', (key, budget, kind) => {
  const wait = waitNamed(key);
  expect(wait).toMatchObject({ budget, kind });
  expect(wait && keyOfWait(wait)).toBe(key);
  for (const suffix of ['#2', ':before-timer']) expect(waitNamed(key + suffix)).toEqual(wait);
});

test('the waits of a network, and the steps of a task named wait, spend no timing budget', () => {
  const keys = ['wait', 'wait:long', 'wait:limit', 'wait:at-5', 'wait:crash', 'waiter:late'];
  expect(keys.filter(timingBudgetOf)).toEqual([]);
});
