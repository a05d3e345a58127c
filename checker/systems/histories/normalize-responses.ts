/**
 * Normalizes the responses of a real system and of its sequential specification to plain data, so that the linearizability check
 * can compare them.
 */

import { types } from 'node:util';
import { isImmutable } from 'immutable';
import { describeValue, ModelError } from '../../language/errors.ts';
import { formatCall } from '../../language/linearizability/format-call.ts';
import { OK } from '../../language/linearizability/objects.ts';
import type { AnyObject, Call } from '../../language/linearizability/sequential-object.ts';
import { formatModelValue } from '../../language/values/format.ts';
import { isLiteral } from '../../language/values/malformed-values.ts';
import { mapChildren } from '../../language/values/map-children.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { clientId, type RecordedCall } from './recorded-call.ts';

/** Whether the object responds to a call with 'ok', which means that the call returns no value. */
export function returnsOk({ initial, apply }: AnyObject, call: Call): boolean {
  const effect = apply(initial, call, clientId(''));
  return effect === undefined || effect[1] === OK;
}

/**
 * The response of a real system as data; undefined if the call returns no value, so that its response is ignored (`okIsAnything`).
 * @throws ModelError if the response cannot be compared, or says that a lock was not acquired
 */
export function normalizeResponse(object: AnyObject, call: Call, answer: unknown): unknown {
  if (answer === undefined) return undefined;
  if (!object.okIsAnything || !returnsOk(object, call))
    return toPlainData(answer, `${formatCall(call)} returned`);
  if (call.kind === 'acquire' && !answer)
    throw new ModelError(
      `acquire returned ${formatModelValue(answer)}, so the client did not get the lock. Record the operation as tryAcquire, which returns whether it succeeded.`,
    );
  return undefined;
}

/** A recorded call with its response in the object's convention: 'ok' if it returns no value, and null for undefined. */
export function normalizeCall(object: AnyObject, recorded: RecordedCall): RecordedCall {
  const call = toPlainData(recorded.call, 'An operation contains');
  if (recorded.to === undefined) return { ...recorded, call };
  const answer =
    normalizeResponse(object, call, recorded.answer) ?? (returnsOk(object, call) ? OK : null);
  return { ...recorded, call, answer };
}

/** The object with its responses normalized as by `normalizeCall`. */
export const normalizeObject = (object: AnyObject): AnyObject => ({
  ...object,
  initial: toPlainData(object.initial, 'The initial state is'),
  apply: (state, call, client) => {
    const effect = object.apply(state, call, client);
    return (
      effect && [effect[0], toPlainData(effect[1] ?? null, 'The sequential specification returned')]
    );
  },
});

/**
 * Copies a value with its dates and bytes as plain data, so that they are compared by content.
 * @param subject the start of the error message for a value that cannot be compared
 */
export function toPlainData<Value>(value: Value, subject: string): Value {
  const convert = (child: unknown): unknown => {
    if (typeof child === 'function' || typeof child === 'symbol') throw incomparable(child);
    if (typeof child !== 'object' || child === null || child instanceof ProcessId) return child;
    if (types.isDate(child)) return { date: String(child.toJSON()) };
    if (types.isUint8Array(child)) return { bytes: Buffer.from(child).toString('hex') };
    if (!Array.isArray(child) && !isLiteral(child) && !isImmutable(child))
      throw incomparable(child);
    return mapChildren(child, convert);
  };
  const incomparable = (child: unknown) =>
    new ModelError(
      `${subject} ${describeValue(child)}, which cannot be compared. Record plain data: a string, a number, an object such as { ...row }, or just the relevant field.`,
    );
  // Objects only pass on the parts whose types change here.
  return convert(value) as Value;
}
