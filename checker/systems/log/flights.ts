/** The network of trace validation: the messages in flight to one process, indexed by the fields that the log has of them. */

import type { Envelope } from '../../language/model/subject.ts';
import { isSame } from '../../search/linearizability/equality.ts';
import type { LogStep } from './process-steps.ts';
import type { Projection } from './projection.ts';

/** A message and the step that sent it, which initial messages lack. */
export interface Sent {
  readonly message: Envelope;
  readonly by?: LogStep;
}

/** Messages in flight that are indistinguishable in the log. */
interface Flight {
  /** The distinct messages of the model among them. */
  contents: readonly Sent[];
  count: number;
}

export class Flights {
  readonly #projection: Projection;
  readonly #mayRepeat: boolean;
  readonly #flights = new Map<string, Flight>();

  /** @param mayDuplicate whether a message may arrive more than once */
  constructor(projection: Projection, mayRepeat: boolean) {
    this.#projection = projection;
    this.#mayRepeat = mayRepeat;
  }

  get count(): number {
    return [...this.#flights.values()].reduce((sum, { count }) => sum + count, 0);
  }

  get all(): readonly Sent[] {
    return [...this.#flights.values()].flatMap(({ contents }) => contents);
  }

  /** @param key the message's key in the log */
  add(sent: Sent, key = this.#projection.keyOf(sent.message)): void {
    const { contents, count } = this.#flights.get(key) ?? { contents: [], count: 0 };
    const others = contents.filter((one) => !isSame(one.message, sent.message));
    if (key !== '') this.#flights.set(key, { contents: [...others, sent], count: count + 1 });
  }

  /** The distinct messages that a logged key may stand for. */
  like(key: string): readonly Sent[] {
    return this.#flights.get(key)?.contents ?? [];
  }

  /** Records that one message with this key has arrived. */
  arrive(key: string): void {
    const flight = this.#flights.get(key);
    if (flight !== undefined && !this.#mayRepeat && --flight.count === 0) this.#flights.delete(key);
  }
}
