import { expect, test } from 'vitest';
import { drainMicrotasks } from '../../../checker/async/runtime/microtasks.ts';
import {
  callNamed,
  FunctionFailed,
  InternalError,
  ignoringErrors,
} from '../../../checker/language/errors.ts';

test('a failed assertion of the checker is neither blamed on the model nor ignored', async () => {
  // The rest of the test is a microtask, in which no other microtask can run.
  await Promise.resolve();
  const drain = () => drainMicrotasks(() => {});
  expect(() => callNamed(() => 'a handler', drain)).toThrow(InternalError);
  expect(() => ignoringErrors(drain)).toThrow(InternalError);
});

test('any other exception is blamed on the model, or ignored', () => {
  const fail = () => JSON.parse('');
  expect(() => callNamed(() => 'a handler', fail)).toThrow(FunctionFailed);
  expect(ignoringErrors(fail)).toBeUndefined();
});
