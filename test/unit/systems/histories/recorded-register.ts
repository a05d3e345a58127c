import type { Call, SequentialObject } from '../../../../checker/index.ts';
import { randomNumbers } from '../../../../checker/language/values/random-numbers.ts';
import type { RecordedCall } from '../../../../checker/systems/histories/recorded-call.ts';

type SomeObject = SequentialObject<Call, unknown>;
export const some = (one: unknown) => one as SomeObject;

/** Calls of ten clients of a register, each of which takes effect at its end. */
export function recordedRegister(count: number): RecordedCall[] {
  const below = randomNumbers(1);
  const begun = new Map<number, number>();
  const history: RecordedCall[] = [];
  let value = 0;
  for (let now = 1; history.length < count; now++) {
    const client = below(10);
    const from = begun.get(client);
    begun.delete(client);
    if (from === undefined) begun.set(client, now);
    else {
      const isWrite = from % 2 === 0;
      if (isWrite) value = from;
      const call: Call = isWrite ? { kind: 'write', ...{ value } } : { kind: 'read' };
      history.push({ client: `${client}`, call, from, to: now, answer: isWrite ? 'ok' : value });
    }
  }
  return history;
}
