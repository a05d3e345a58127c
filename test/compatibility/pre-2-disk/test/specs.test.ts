import { expect, test } from 'vitest';
import { type Checked, type CheckOptions, check } from '../checker/library/check.ts';
import '../checker/library/vitest.ts';
import { postSpec } from '../specs/post.ts';
import { grantsSpec, valueSpec } from '../specs/shelf-value.ts';

test('the specs hold, and their variants do not', async () => {
  await expect(postSpec).toHold();
  await expect(valueSpec).toBeViolated({ variant: 'keeps-nothing', by: 'it is linearizable' });
  await expect(grantsSpec).not.toHold({ variant: 'duplication', limits: { states: 10_000 } });
});

test('a script reads the result of a check', async () => {
  const options: CheckOptions = { variant: 'answers-answers', set: { people: 2 } };
  const { outcome, states, properties, unreached, counterexample }: Checked = await check(
    postSpec,
    options,
  );
  expect({ outcome, states, unreached }).toEqual({ outcome: 'violated', states: 9, unreached: [] });
  expect(properties.find(({ status }) => status === 'violated')?.name).toBe('the box stays empty');
  expect(counterexample?.property).toBe('the box stays empty');
  expect(counterexample?.trace.steps).toHaveLength(4);
  expect(counterexample?.text).toContain('greet');
});
