import type { Call, SequentialObject } from '../../../../checker/index.ts';
import { checkHistory } from '../../../../checker/systems/histories/check-history.ts';
import { recorder } from '../../../../checker/systems/histories/recorder.ts';

type SomeObject = SequentialObject<Call, unknown>;

/** Makes calls one after the other, with what the store answers, and checks them. */
export async function checked(
  object: unknown,
  ...answers: readonly (readonly [object, unknown])[]
) {
  const calls = recorder(object as SomeObject);
  for (const [call, answer] of answers) await calls.call('ann', call as Call, () => answer);
  return checkHistory(calls.history, object as SomeObject);
}

export const write = (value: unknown) => ({ kind: 'write', value });
export const READ = { kind: 'read' };
