/** The network of trace validation: the messages in flight to one process, indexed by the fields that the log has of them. */

import { sumOf } from '../../language/collections.ts';
import { isSame } from '../../language/linearizability/equality.ts';
import type { Envelope } from '../../language/model/subject.ts';
import type { LocalStep } from './process-steps.ts';
import type { Projection } from './projection.ts';

/** A message and the step that sent it, which initial messages lack. */
export interface SentMessage {
  readonly message: Envelope;
  readonly sentIn?: LocalStep;
}

/** Messages in flight that are indistinguishable in the log. */
interface MessageGroup {
  /** The distinct messages of the model among them. */
  contents: readonly SentMessage[];
  count: number;
}

export class InFlightMessages {
  readonly #projection: Projection;
  readonly #mayDuplicate: boolean;
  readonly #groups = new Map<string, MessageGroup>();

  /** @param mayDuplicate whether a message may arrive more than once */
  constructor(projection: Projection, mayDuplicate: boolean) {
    this.#projection = projection;
    this.#mayDuplicate = mayDuplicate;
  }

  get count(): number {
    return sumOf([...this.#groups.values()], ({ count }) => count);
  }

  get all(): readonly SentMessage[] {
    return [...this.#groups.values()].flatMap(({ contents }) => contents);
  }

  /** @param key the message's key in the log */
  add(sent: SentMessage, key = this.#projection.keyOf(sent.message)): void {
    const { contents, count } = this.#groups.get(key) ?? { contents: [], count: 0 };
    const others = contents.filter((other) => !isSame(other.message, sent.message));
    if (key !== '') this.#groups.set(key, { contents: [...others, sent], count: count + 1 });
  }

  /** The distinct messages that a logged key may stand for. */
  matching(key: string): readonly SentMessage[] {
    return this.#groups.get(key)?.contents ?? [];
  }

  /** Records that one message with this key has arrived. */
  arrive(key: string): void {
    const group = this.#groups.get(key);
    if (group !== undefined && !this.#mayDuplicate && --group.count === 0) this.#groups.delete(key);
  }
}
