/**
 * Lets the pair proof take steps in the order of their rounds. If no step lowers the round of its process, and no message is received in an
 * earlier round than it was sent in, every execution can be sorted stably by round, and still ends in the same state.
 */

import type { Configuration } from '../../../language/spec/configuration.ts';
import type { GraphStep } from '../local-graph.ts';
import type { Images, SymmetryGroup } from '../symmetry-group.ts';
import { GaveUp } from './work.ts';

/**
 * The measures that may be rounds: those that a spec bounds in every process. Sorting reorders the events, so the history must be a set of
 * facts, and no bound may read whole states.
 */
export function possibleRounds({
  model,
  bounds,
}: Configuration): readonly ((local: unknown) => number)[] {
  if (model.kind !== 'protocol' || (model.history && !model.history.isMonotonic)) return [];
  if (bounds.some(({ measure }) => measure.type === 'state')) return [];
  return bounds.flatMap(({ measure }) =>
    measure.type === 'each' && model.processes.every(({ roleName }) => roleName === measure.role)
      ? [measure.compute]
      : [],
  );
}

/** The latest round in which a message is sent, and the earliest in which it is received. */
interface Span {
  sent: number;
  received: number;
}

/** The round of each node by one measure. The round of a step is that of the node that it leads to. */
export class Rounds {
  readonly #measure: (node: number) => number;
  readonly #group: SymmetryGroup;
  /** The proof visits only one cell of each orbit, so symmetric nodes share a round, and symmetric messages a span. */
  readonly #rounds: (number | undefined)[] = [];
  readonly #spans: (Span | undefined)[] = [];

  constructor(measure: (node: number) => number, group: SymmetryGroup) {
    this.#measure = measure;
    this.#group = group;
  }

  of(node: number): number {
    return this.#rounds[node] ?? share(this.#rounds, this.#group.nodes, node, this.#measure(node));
  }

  /**
   * Records a step that may be possible.
   * @throws GaveUp if it contradicts the order, alone or with an earlier step
   */
  record({ from, to, message, effect }: GraphStep): void {
    const round = this.of(to);
    if (round < this.of(from)) throw new GaveUp('order');
    if (message >= 0) {
      const span = this.#spanOf(message);
      if (round < span.sent) throw new GaveUp('order');
      span.received = Math.min(span.received, round);
    }
    for (const sent of effect.sends) {
      const span = this.#spanOf(sent);
      if (round > span.received) throw new GaveUp('order');
      span.sent = Math.max(span.sent, round);
    }
  }

  #spanOf(message: number): Span {
    return (
      this.#spans[message] ??
      share(this.#spans, this.#group.messages, message, { sent: -Infinity, received: Infinity })
    );
  }
}

/** Stores a value for a whole orbit. */
function share<Value>(table: (Value | undefined)[], images: Images, id: number, value: Value) {
  for (const image of images.closureOf([id])) {
    while (table.length <= image) table.push(undefined);
    table[image] = value;
  }
  return value;
}
