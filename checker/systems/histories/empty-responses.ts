/** Decides whether a recorded null or undefined means 'ok' or null, which depends on how the object responds in the history. */

import { OK } from '../../language/linearizability/objects.ts';
import type { AnyObject } from '../../language/linearizability/sequential-object.ts';
import { returnsOk } from './normalize-responses.ts';
import type { RecordedCall } from './recorded-call.ts';

/**
 * Checks calls with their empty responses resolved. They stand for 'ok' where a call returns no value. But if the check sees the object
 * respond to such a kind of call with null, as a set-if-absent does, null means null, and the check is repeated.
 */
export function withEmptyResponses<Result>(
  calls: readonly RecordedCall[],
  object: AnyObject,
  check: (calls: readonly RecordedCall[], object: AnyObject) => Result,
): Result {
  const nullKinds = new Set<string>();
  const observed: AnyObject = {
    ...object,
    apply: (state, call, client) => {
      const effect = object.apply(state, call, client);
      if (effect?.[1] === null) nullKinds.add(call.kind);
      return effect;
    },
  };
  const okKinds = new Set(calls.filter(({ answer }) => answer === OK).map(({ call }) => call.kind));
  // A system that never says 'ok' itself may return undefined for it, and null for null.
  const meansNull = ({ call: { kind }, answer }: RecordedCall) =>
    nullKinds.has(kind) && (answer === null || okKinds.has(kind));
  const isEmpty = ({ to, answer }: RecordedCall) => to !== undefined && answer == null;
  let readAsOk = new Set(calls.filter((one) => isEmpty(one) && returnsOk(object, one.call)));
  for (;;) {
    const resolve = (one: RecordedCall) =>
      isEmpty(one) ? { ...one, answer: readAsOk.has(one) ? OK : null } : one;
    const result = check(calls.map(resolve), observed);
    const remaining = [...readAsOk].filter((one) => !meansNull(one));
    if (remaining.length === readAsOk.size) return result;
    readAsOk = new Set(remaining);
  }
}
