import type { Envelope } from '../../language/model/subject.ts';
import { isSame } from '../../search/linearizability/equality.ts';
import type { LogStep } from './process-steps.ts';
import type { Projection } from './projection.ts';

/** A message, and the step that sent it; none at the beginning. */
export interface Sent {
  readonly message: Envelope;
  readonly by?: LogStep;
}

/** Messages on their way that the log shows alike. */
interface Flight {
  /** The different messages of the model among them. */
  contents: readonly Sent[];
  count: number;
}

/** The messages on their way to a process, by what the log shows of them. */
export class Flights {
  readonly #projection: Projection;
  readonly #mayRepeat: boolean;
  readonly #flights = new Map<string, Flight>();

  /** @param mayRepeat whether a message may arrive more than once */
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

  /** @param key what the log shows of it */
  add(sent: Sent, key = this.#projection.keyOf(sent.message)): void {
    const { contents, count } = this.#flights.get(key) ?? { contents: [], count: 0 };
    const others = contents.filter((one) => !isSame(one.message, sent.message));
    if (key !== '') this.#flights.set(key, { contents: [...others, sent], count: count + 1 });
  }

  /** The different messages that a line may show. */
  like(key: string): readonly Sent[] {
    return this.#flights.get(key)?.contents ?? [];
  }

  /** One of these messages has arrived. */
  arrive(key: string): void {
    const flight = this.#flights.get(key);
    if (flight !== undefined && !this.#mayRepeat && --flight.count === 0) this.#flights.delete(key);
  }
}
