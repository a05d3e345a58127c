import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  alwaysEventually,
  behaviour,
  eventually,
  eventuallyAlways,
  leadsTo,
  spec,
  system,
  weak,
} from '../../../../checker/index.ts';
import { causeToText } from '../../../../checker/output/render/trace-text.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';
import { stuck } from '../../output/render/cases/useless-fairness-advice.ts';

const counter = system({
  name: 'counter',
  define: () => behaviour({ count: 0 }, { up: ({ count }) => count < 12 && { count: count + 1 } }),
});

test('fairness is not advised if no step leads to the goal', async () => {
  const { text } = await checkCommand(stuck);
  expect(text).toContain('more fairness would not help');
  expect(text).not.toContain('#missing-fairness');
});

test.each([
  [12, true],
  [13, false],
])('whether fairness is advised for counting to %i: %s', async (goal, isAdvised) => {
  const counting = spec(counter, {
    about: 'counting',
    properties: [eventually('done', ({ count }) => count === goal)],
  });
  expect((await checkCommand(counting)).text.includes('#missing-fairness')).toBe(isAdvised);
});

const options = { fairness: weak('up') };
const passing = spec(counter, {
  about: 'a counter that passes its goals',
  properties: [
    eventuallyAlways('stays low', ({ count }) => count < 2, options),
    alwaysEventually('returns', ({ count }) => count < 3, options),
    leadsTo(
      'resets',
      ({ count }) => count === 4,
      ({ count }) => count === 0,
      options,
    ),
  ],
  storyboard: { milestones: {}, shows: { counter: ({ count }) => ({ count }) } },
});

test.each([
  ['stays low', 2],
  ['returns', 3],
  ['resets', 4],
])('the summaries of "%s" include step %i, which makes it false', async (property, number) => {
  const properties = passing.properties.filter(({ name }) => name === property);
  const { trace } = (await check({ ...passing, properties })).counterexample!;
  expect(trace.frames?.map(({ step }) => step)).toEqual([number, 12]);
  expect(causeToText({ ...trace, frames: [] }, true)).toContain(`   ${number}  up`);
});
