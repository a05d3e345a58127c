/** The calls in a recorded history, and the validation of the sequential specification that they are checked against. */

import { liveRuntime } from '../../async/runtime/live-context.ts';
import type { Runtime } from '../../async/runtime/runtime.ts';
import { ModelError } from '../../language/errors.ts';
import { isSame, keyOf } from '../../language/linearizability/equality.ts';
import { formatResult } from '../../language/linearizability/format-call.ts';
import type {
  AnyObject,
  Call,
  TimedCall,
} from '../../language/linearizability/sequential-object.ts';
import { a, createdWith, optional, type Validator } from '../../language/validators.ts';
import { ProcessId } from '../../language/values/process-id.ts';

/** A call that a client made to a real system, with its response. */
export interface RecordedCall<C extends Call = Call, Response = unknown>
  extends TimedCall<C, string> {
  readonly answer?: Response;
  /** Calls with different keys operate on separate objects. */
  readonly key?: unknown;
}

/** Undefined unless the calls are those of the nodes of an in-memory network. */
export const citations = () => liveRuntime<Runtime>()?.live?.network()?.citations;

export const anObject = createdWith('a function such as register', 'name', 'initial', 'apply');

/** Validates the times of a recorded call or transaction. An end that is not a time would be neither before nor after any other. */
export const anInterval: Validator = (value, path) => {
  const { from, to } = Object(value);
  const anEnd = a(
    `a number that is at least its from (${from}), or absent if there was no response`,
    () => typeof to === 'number' && to >= from,
  );
  return (
    a('a time', () => !Number.isNaN(from))(from, `${path}.from`) ??
    optional(anEnd)(to, `${path}.to`)
  );
};

/** The process id that stands for a named client. */
export const clientId = (client: string): ProcessId =>
  ProcessId.forRole(`client "${client}"`, 1)[0]!;

/** How many calls are used to test the `key` function. */
const KEY_TEST_CALLS = 1000;

/**
 * Tests that the object's `key` function really separates independent calls. It applies the first calls in the order of their invocation,
 * both to one shared object and to one object per key.
 * @throws ModelError if the responses differ
 */
export function validateKeyFunction(
  history: readonly RecordedCall[],
  { name, initial, key, apply }: AnyObject,
): void {
  const states = new Map([['', initial]]);
  for (const { client, call } of key ? history.slice(0, KEY_TEST_CALLS) : []) {
    const [sharedResponse, isolatedResponse] = ['', keyOf(key?.(call))].map((partition) => {
      const before = states.has(partition) ? states.get(partition) : initial;
      const effect = apply(before, call, clientId(client));
      states.set(partition, effect ? effect[0] : before);
      return effect?.[1];
    });
    if (!isSame(sharedResponse, isolatedResponse))
      throw new ModelError(
        `object "${name}": operations on different keys affect each other. After operations on other keys, the result is "${formatResult(call, sharedResponse)}"; without them, it is "${formatResult(call, isolatedResponse)}". Fix the \`key\` function, or remove it.`,
      );
  }
}
