import { expect, test } from 'vitest';
import { checkProgram } from './specs.ts';
import { outbox } from './timed-programs.ts';

test.each([
  [false, 'HOLDS', []],
  [true, 'UNTESTED', ['task-cut-off']],
])('an endless interval ends with a verdict (live: %s)', async (isLive, expected, codes) => {
  const { verdict, diagnostics } = await checkProgram(outbox(1000), { isFixed: true, isLive });
  const doubts = diagnostics.filter(({ code }) => code.startsWith('task-'));
  expect([verdict, doubts.map(({ code }) => code)]).toEqual([expected, codes]);
  expect((await checkProgram(outbox(1000), { isFixed: false, isLive })).verdict).toBe('VIOLATED');
});
