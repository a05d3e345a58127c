import { types } from 'node:util';
import { isImmutable } from 'immutable';
import { describeValue, ModelError } from '../../language/errors.ts';
import { formatModelValue } from '../../language/values/format.ts';
import { isLiteral } from '../../language/values/malformed-values.ts';
import { mapParts } from '../../language/values/map-parts.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { formatCall } from '../../search/linearizability/format-call.ts';
import { OK } from '../../search/linearizability/objects.ts';
import type { Call } from '../../search/linearizability/sequential-object.ts';
import { idOf, type RecordedCall, type SomeObject } from './called-object.ts';

/** Whether an object answers a call with 'ok', which means that it returns no value. */
export function saysOk({ initial, apply }: SomeObject, call: Call): boolean {
  const effect = apply(initial, call, idOf(''));
  return effect === undefined || effect[1] === OK;
}

/**
 * What a real system answered, as data. Undefined if the call returns no value: then its answer does not count.
 * @throws ModelError if the answer cannot be compared, or is that of a lock which was not acquired
 */
export function meaningOf(object: SomeObject, call: Call, answer: unknown): unknown {
  if (answer === undefined) return undefined;
  if (!object.okIsAnything || !saysOk(object, call))
    return asData(answer, `${formatCall(call)} returned`);
  if (call.kind === 'acquire' && !answer)
    throw new ModelError(
      `acquire returned ${formatModelValue(answer)}, so the client did not get the lock. Record the operation as tryAcquire, which returns whether it succeeded.`,
    );
  return undefined;
}

/** A recorded call with the answer that its object would give: 'ok' if it returns no value, and null for undefined. */
export function answeredBy(object: SomeObject, one: RecordedCall): RecordedCall {
  const call = asData(one.call, 'An operation contains');
  if (one.to === undefined) return { ...one, call };
  const answer = meaningOf(object, call, one.answer) ?? (saysOk(object, call) ? OK : null);
  return { ...one, call, answer };
}

/** The object with answers as `answeredBy` gives them. */
export const withRealAnswers = (object: SomeObject): SomeObject => ({
  ...object,
  initial: asData(object.initial, 'The initial state is'),
  apply: (state, call, client) => {
    const effect = object.apply(state, call, client);
    return (
      effect && [effect[0], asData(effect[1] ?? null, 'The sequential specification returned')]
    );
  },
});

/**
 * A copy in which dates and bytes are data, so that they are compared by what they contain.
 * @param subject begins the message for a value that cannot be compared
 */
export function asData<Value>(value: Value, subject: string): Value {
  const dataOf = (part: unknown): unknown => {
    if (typeof part === 'function' || typeof part === 'symbol') throw refused(part);
    if (typeof part !== 'object' || part === null || part instanceof ProcessId) return part;
    if (types.isDate(part)) return { date: String(part.toJSON()) };
    if (types.isUint8Array(part)) return { bytes: Buffer.from(part).toString('hex') };
    if (!Array.isArray(part) && !isLiteral(part) && !isImmutable(part)) throw refused(part);
    return mapParts(part, dataOf);
  };
  const refused = (part: unknown) =>
    new ModelError(
      `${subject} ${describeValue(part)}, which cannot be compared. Record plain data: a string, a number, an object such as { ...row }, or just the relevant field.`,
    );
  // Objects only hand on the parts whose types change.
  return dataOf(value) as Value;
}
