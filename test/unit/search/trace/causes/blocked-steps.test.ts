import { expect, test } from 'vitest';
import { check } from '../../../../../checker/commands/library/check.ts';
import { traceToJson } from '../../../../../checker/output/render/trace-json.ts';
import { refused } from './refused-step.ts';
import { keys, starvation } from './stuck-models.ts';

test('without probes, a blocked action names the rule and the values, which are not saved', async () => {
  const { counterexample } = await check(refused, { variant: 'strict' });
  expect(counterexample?.text).toContain(
    '\nBlocked steps:\n- learn is not enabled: accepts(2, 3) returns false instead of true, with seen 3\n',
  );
  expect(traceToJson(counterexample!.trace)).not.toContain('is not enabled');
});

test('an action that the cycle takes is not blocked', async () => {
  const { counterexample } = await check(starvation);
  expect(counterexample?.trace.blocked).toEqual([
    'write is repeatedly disabled, with isWritten false, readers 1',
  ]);
});

test('a change to a map shows the key', async () => {
  const { counterexample } = await check(keys);
  expect(counterexample?.text).toContain('1  remove old: cloud − {old}, tombstones + {old: 0}\n');
  expect(counterexample?.trace.blocked).toBeUndefined();
});
