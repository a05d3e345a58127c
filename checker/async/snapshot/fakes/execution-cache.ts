/** Memoises the calls of a snapshotted fake. It runs each new call twice, to detect state that the snapshot lacks. */

import { ModelError } from '../../../language/errors.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { RecentCache } from '../../modules/recent-cache.ts';
import type { FakeData } from '../../tasks/values/fake-data.ts';
import { execute } from './fake-execution.ts';
import type { CallInputs } from './fake-runtime.ts';
import {
  describeEvent,
  type FakeEvent,
  type FakeEventResult,
  type FakeState,
} from './fake-state.ts';
import { HiddenVariables } from './hidden-variables.ts';

type InputName = keyof CallInputs;

/** An execution, and the inputs that it has read. */
interface Cached extends FakeEventResult {
  readonly reads: readonly InputName[];
}

/** Memoises the executions of a fake, and tests that each depends on nothing but its key. */
export class ExecutionCache {
  /** The methods that have returned a value without a promise. */
  readonly synchronousMethods = new Set<string>();
  readonly #name: string;
  readonly #data: FakeData;
  readonly #hidden: HiddenVariables;
  readonly #cache = new RecentCache<Cached>();

  constructor(name: string, data: FakeData) {
    this.#name = name;
    this.#data = data;
    this.#hidden = new HiddenVariables(data);
  }

  /** Looks an execution up, and extends the key until it has every input that the execution has read. */
  get(state: FakeState, event: FakeEvent, inputs: CallInputs): FakeEventResult {
    let key = `${event.method} ${event.age} ${canonicalKey(event.args)} ${canonicalKey(state)}`;
    const keyInputs: InputName[] = [];
    for (let computed: Cached | undefined; ; ) {
      let cached = this.#cache.get(key);
      if (cached === undefined) {
        computed ??= this.#executeTwice(state, event, inputs);
        cached = this.#cache.set(key, computed);
      }
      const missing = cached.reads.find((name) => !keyInputs.includes(name));
      if (missing === undefined) return cached;
      keyInputs.push(missing);
      key = `${missing} ${JSON.stringify(inputs[missing]())} ${key}`;
    }
  }

  /** @throws ModelError if the fake has state that its snapshot lacks */
  #executeTwice(state: FakeState, event: FakeEvent, inputs: CallInputs): Cached {
    const label = describeEvent(this.#name, event);
    const reads = new Set<InputName>();
    const read = <Value>(name: InputName, value: Value): Value => {
      reads.add(name);
      return value;
    };
    const tracked: CallInputs = {
      caller: () => read('caller', inputs.caller()),
      seed: () => read('seed', inputs.seed()),
      time: () => read('time', inputs.time()),
      reversesIds: () => read('reversesIds', inputs.reversesIds()),
    };
    const run = () => execute(this.#name, this.#data, state, event, tracked);
    const first = this.#hidden.watch(label, run);
    this.#data.rejectChangesToOriginal();
    if (keyOf(first) !== keyOf(run()))
      throw new ModelError(
        `${label} returns a different result when it is called again, so it has mutable state outside its fields, such as a closure variable. Move that state into a field.`,
      );
    if (first.isSynchronous && event.method) this.synchronousMethods.add(event.method);
    return { ...first, reads: [...reads] };
  }
}

const keyOf = ({ outcome, next }: FakeEventResult): string => canonicalKey([outcome, next?.state]);
