/**
 * Timers in the search for `network: 'any'`. A tick is always possible there and a due timer may wait, so a running timer can fire at any
 * moment. The search therefore treats every running timer as due, which is exact unless a function reads the remaining ticks.
 */

import { mapValues } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import type { ModelInstance } from '../../language/model/instance.ts';
import { withClock } from '../../language/model/role.ts';
import { wrapModelFunctions } from '../../language/model/transform.ts';
import { doesNotApply } from '../../language/spec/any-network-rejection.ts';
import { type AnyFunction, asWrapperOf } from '../../language/values/wrappers.ts';
import type { ProtocolValues } from '../fast-engine/protocol-state/protocol-values.ts';

/** The id of a local state once all its running timers are due. */
export function withTimersDue(values: ProtocolValues, local: number): number {
  const runtime = values.runtimeOf(local);
  if (Object.values(runtime.timers).every((ticks) => ticks === 0)) return local;
  return values.withRuntime(local, { ...runtime, timers: mapValues(runtime.timers, () => 0) });
}

/** A model whose functions throw a `ModelError` if they read a timer. In a role without timers, such a read is a harmless constant. */
export const withoutTimerReads = (model: ModelInstance): ModelInstance =>
  wrapModelFunctions(model, (_, run, __, role) =>
    role !== undefined && model.roles[role]?.timers ? rejectingTimerReads(run, model) : run,
  );

function rejectingTimerReads<F extends AnyFunction>(run: F, model: ModelInstance): F {
  return asWrapperOf(run, (...inputs: object[]) => {
    let rejection: ModelError | undefined;
    const reject = (timer: string): never => {
      rejection = new ModelError(
        doesNotApply([`it reads timer "${timer}" with remaining or isRunning`], model),
      );
      throw rejection;
    };
    // The context is the last argument of every function of a role.
    const context = withClock({ ...inputs.pop(), remaining: reject, isRunning: reject }, undefined);
    const result = Reflect.apply(run, undefined, [...inputs, context]);
    // The function may have caught the error.
    if (rejection !== undefined) throw rejection;
    return result;
  });
}
