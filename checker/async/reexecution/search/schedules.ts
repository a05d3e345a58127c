/**
 * The work list of the search over schedules. Each entry is a prefix of moves (scheduling decisions) that no execution has tried yet. A
 * `shape` is a description without values, which is equal in every repetition.
 */

import { sumOf } from '../../../language/collections.ts';
import type { Execution } from '../execution.ts';
import { isNonFault, type NamedMove, nameOf, ownerOf } from '../move.ts';

/** A move at one point of an execution. With the choices before it, it is the beginning of a schedule. */
export interface Choice {
  readonly previous: Choice | undefined;
  readonly key: string;
  /** The result of `signatureOf` where it was chosen. */
  readonly signature: string;
  readonly preemptions: number;
  /** Its preemptions and faults together. Cheaper schedules are tried first. */
  readonly cost: number;
  /** The signatures that the server's own choices have led to after it. */
  serverChoices?: Set<string>;
  /** The key of the move that delays its response (a deferral). That move is dormant: it is not queued until `wake` is called. */
  dormant?: string | undefined;
}

export function pathTo(last: Choice | undefined): readonly Choice[] {
  const path: Choice[] = [];
  for (let choice = last; choice !== undefined; choice = choice.previous) path.push(choice);
  return path.reverse();
}

/** Describes the last responses and the possible moves, one line each. A repetition of the same prefix must produce the same signature. */
export const signatureOf = ({ observed }: Execution, moves: readonly NamedMove[]): string =>
  [
    `the last step gave ${observed.join(', ') || 'no response'}`,
    ...moves.flatMap(({ key, shape, delays }) =>
      delays ? [] : `${key} is at ${shape || 'this point'}`,
    ),
  ].join('\n');

/** The schedules that are still to be tried, as in iterative context bounding: all with fewer preemptions and faults come first. */
export class Schedules {
  /** How many moves the preemption bound has pruned. */
  pruned = 0;
  readonly #bound: number;
  /** By cost. Undefined stands for the first schedule, which has no prefix. */
  readonly #levels: Set<Choice | undefined>[] = [new Set([undefined])];

  constructor(bound: number) {
    this.#bound = bound;
  }

  get size(): number {
    return sumOf(this.#levels, ({ size }) => size);
  }

  /** The highest cost up to which every schedule has been tried; -1 if there is none. */
  get completedCost(): number {
    const openCost = this.#levels.findIndex(({ size }) => size > 0);
    return (openCost === -1 ? this.#levels.length : openCost) - 1;
  }

  /** Removes the cheapest prefix. There must be one. */
  take(): Choice | undefined {
    const level = this.#levels[this.completedCost + 1] ?? new Set();
    const [first] = level;
    level.delete(first);
    return first;
  }

  /** At a point that no execution has reached: returns the move that costs nothing, and queues all others. */
  branch(
    previous: Choice | undefined,
    signature: string,
    execution: Execution,
    moves: readonly NamedMove[],
  ): Choice | undefined {
    const candidates = withoutRedundant(moves);
    const free = freeMoves(candidates, execution);
    let first: Choice | undefined;
    for (const move of candidates) {
      if (move.delays) continue;
      const isPreemption = isNonFault(move) && !free.includes(move);
      const preemptions = (previous?.preemptions ?? 0) + Number(isPreemption);
      const cost = (previous?.cost ?? 0) + Number(!free.includes(move));
      const dormant = moves.find(({ delays }) => delays === move)?.key;
      const choice = { previous, key: move.key, signature, preemptions, cost, dormant };
      if (preemptions > this.#bound) this.pruned++;
      else if (move === free[0]) first = choice;
      else this.#queue(choice);
    }
    return first;
  }

  /** Queues the dormant deferral of a choice, which counts as `weight` preemptions. */
  wake(choice: Choice, weight: number): void {
    const { previous, signature, dormant: key } = choice;
    if (key === undefined) return;
    choice.dormant = undefined;
    const preemptions = (previous?.preemptions ?? 0) + weight;
    const cost = (previous?.cost ?? 0) + weight;
    if (preemptions > this.#bound) this.pruned++;
    else this.#queue({ previous, key, signature, preemptions, cost });
  }

  #queue(choice: Choice): void {
    while (this.#levels.length <= choice.cost) this.#levels.push(new Set());
    this.#levels[choice.cost]?.add(choice);
  }
}

/** A deferral that ends at once equals the direct move, which is tried anyway. */
const withoutRedundant = (moves: readonly NamedMove[]): readonly NamedMove[] =>
  moves.some((move) => isNonFault(move) && !move.endsDeferral)
    ? moves.filter(({ endsDeferral }) => !endsDeferral)
    : moves;

/**
 * The moves that cost no preemption. The running actor (task or request) continues with its oldest move for as long as it can, and then any
 * other may.
 */
function freeMoves(moves: readonly NamedMove[], { current }: Execution): readonly NamedMove[] {
  const oldest = new Map<string, NamedMove>();
  for (const move of moves)
    if (move.kind === 'progress' && !oldest.has(ownerOf(move))) oldest.set(ownerOf(move), move);
  const currentMove = current && oldest.get(nameOf(current));
  return [
    ...moves.filter(({ kind }) => kind === 'choice'),
    ...(currentMove ? [currentMove] : oldest.values()),
  ];
}

/** The move that an execution takes unless its schedule says otherwise. */
export const defaultMove = (
  moves: readonly NamedMove[],
  execution: Execution,
): NamedMove | undefined => freeMoves(withoutRedundant(moves), execution)[0];
