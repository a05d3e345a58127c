/** The network of trace validation: the messages in flight to one process, indexed by the fields that the log has of them. */

import { getOrCreate, sumOf } from '../../language/collections.ts';
import { isSame } from '../../language/linearizability/equality.ts';
import type { Envelope } from '../../language/model/subject.ts';
import type { LocalStep } from './process-steps.ts';
import type { Projection } from './projection.ts';
import { digestOf } from './value-matcher.ts';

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
  readonly digest: string;
}

export class InFlightMessages {
  readonly #projection: Projection;
  readonly #mayDuplicate: boolean;
  readonly #groups = new Map<string, MessageGroup>();
  /** The keys of the groups, so that a message in another spelling is found without a search through all of them. */
  readonly #keysByDigest = new Map<string, Set<string>>();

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
    if (key === '') return;
    const group = getOrCreate(this.#groups, key, () => {
      const digest = digestOf(this.#projection.message(sent.message) ?? null);
      getOrCreate(this.#keysByDigest, digest, () => new Set()).add(key);
      return { contents: [], count: 0, digest };
    });
    const others = group.contents.filter((other) => !isSame(other.message, sent.message));
    group.contents = [...others, sent];
    group.count++;
  }

  /** The key of the messages that have the fields in a line. */
  keyOf(logged: object): string {
    const key = this.#projection.keyOfFields(logged);
    if (this.#groups.has(key)) return key;
    const similar = this.#keysByDigest.get(digestOf(this.#projection.toLogValue(logged))) ?? [];
    const matches = ({ message }: SentMessage) => this.#projection.matchesMessage(logged, message);
    return [...similar].find((other) => this.matching(other).some(matches)) ?? key;
  }

  /** The distinct messages that a logged key may stand for. */
  matching(key: string): readonly SentMessage[] {
    return this.#groups.get(key)?.contents ?? [];
  }

  /** Records that one message with this key has arrived. */
  arrive(key: string): void {
    const group = this.#groups.get(key);
    if (group === undefined || this.#mayDuplicate || --group.count > 0) return;
    this.#groups.delete(key);
    const similar = this.#keysByDigest.get(group.digest)!;
    similar.delete(key);
    if (similar.size === 0) this.#keysByDigest.delete(group.digest);
  }
}
