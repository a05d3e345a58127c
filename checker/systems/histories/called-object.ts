import { ModelError } from '../../language/errors.ts';
import { createdWith } from '../../language/validators.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { isSame, keyOf } from '../../search/linearizability/equality.ts';
import { formatCompletedCall } from '../../search/linearizability/format-call.ts';
import type {
  Call,
  SequentialObject,
  TimedCall,
} from '../../search/linearizability/sequential-object.ts';

/** A call that a client made to a real system. */
export interface RecordedCall<C extends Call = Call, Answer = unknown>
  extends TimedCall<C, string> {
  readonly answer?: Answer;
  /** Calls with different keys are calls of separate objects. */
  readonly key?: unknown;
}

/** An object without its types. It is only called with calls that were recorded for it. */
export type SomeObject = SequentialObject<Call, unknown>;

export const anObject = createdWith('a function such as register', 'name', 'initial', 'apply');

/** The id of a client, by its name. */
export const idOf = (client: string): ProcessId => ProcessId.family(`client "${client}"`, 1)[0]!;

/** The number of calls with which keys are tested. */
const TESTED = 1000;

/**
 * Makes the first calls in the order in which they began: all of them to one object, and those of each key to an object of its own.
 * @throws ModelError if the answers differ
 */
export function refuseWrongKeys(
  history: readonly RecordedCall[],
  { name, initial, key, apply }: SomeObject,
): void {
  const states = new Map([['', initial]]);
  for (const { client, call } of key ? history.slice(0, TESTED) : []) {
    const [together, alone] = ['', keyOf(key?.(call))].map((own) => {
      const before = states.has(own) ? states.get(own) : initial;
      const effect = apply(before, call, idOf(client));
      states.set(own, effect ? effect[0] : before);
      return effect?.[1];
    });
    if (!isSame(together, alone))
      throw new ModelError(
        `object "${name}": operations on different keys affect each other. After operations on other keys, the result is "${formatCompletedCall(call, together)}"; without them, it is "${formatCompletedCall(call, alone)}". Fix the \`key\` function, or remove it.`,
      );
  }
}
