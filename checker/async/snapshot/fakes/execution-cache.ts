/** Memoises the calls of a snapshotted fake. It runs each new call twice, to detect state that the snapshot lacks. */

import { ModelError } from '../../../language/errors.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { RecentCache } from '../../modules/recent-cache.ts';
import type { FakeData } from '../../tasks/values/fake-data.ts';
import { execute } from './fake-execution.ts';
import type { Circumstances } from './fake-runtime.ts';
import { type Execution, type FakeEvent, type FakeState, placeOf } from './fake-state.ts';
import { HiddenVariables } from './hidden-variables.ts';

type Circumstance = keyof Circumstances;

/** An execution, and the inputs that it has read. */
interface Cached extends Execution {
  readonly reads: readonly Circumstance[];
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
  get(state: FakeState, event: FakeEvent, circumstances: Circumstances): Execution {
    let key = `${event.method} ${event.age} ${canonicalKey(event.given)} ${canonicalKey(state)}`;
    const inKey: Circumstance[] = [];
    for (let fresh: Cached | undefined; ; ) {
      let found = this.#cache.get(key);
      if (found === undefined) {
        fresh ??= this.#executeTwice(state, event, circumstances);
        found = this.#cache.keep(key, fresh);
      }
      const missing = found.reads.find((one) => !inKey.includes(one));
      if (missing === undefined) return found;
      inKey.push(missing);
      key = `${missing} ${JSON.stringify(circumstances[missing]())} ${key}`;
    }
  }

  /** @throws ModelError if the fake has state that its snapshot lacks */
  #executeTwice(state: FakeState, event: FakeEvent, circumstances: Circumstances): Cached {
    const place = placeOf(this.#name, event);
    const reads = new Set<Circumstance>();
    const read = <Value>(name: Circumstance, value: Value): Value => {
      reads.add(name);
      return value;
    };
    const noted: Circumstances = {
      caller: () => read('caller', circumstances.caller()),
      seed: () => read('seed', circumstances.seed()),
      time: () => read('time', circumstances.time()),
    };
    const run = () => execute(this.#name, this.#data, state, event, noted);
    const first = this.#hidden.around(place, run);
    this.#data.rejectChangesToOriginal();
    if (keyOf(first) !== keyOf(run()))
      throw new ModelError(
        `${place} returns a different result when it is called again, so it has mutable state outside its fields, such as a closure variable. Move that state into a field.`,
      );
    if (first.isSynchronous && event.method) this.synchronousMethods.add(event.method);
    return { ...first, reads: [...reads] };
  }
}

const keyOf = ({ outcome, next }: Execution): string => canonicalKey([outcome, next?.state]);
