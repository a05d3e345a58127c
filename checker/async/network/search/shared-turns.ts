/**
 * Node.js reads all sockets that are ready before it emits `close` for one of them. So after the end or the reset of one connection, a
 * segment of another may arrive in the same turn of the event loop, and find a socket that has ended but not closed.
 */

import { LIMITS } from '../../../language/spec/async-limits.ts';
import type { Segment } from '../sockets/tcp.ts';
import type { Context } from './context.ts';
import type { Delays } from './delays.ts';
import type { Arrival, ChoicePoint, Step } from './step.ts';

type Kinds = readonly (Segment['kind'] | undefined)[];

const CLOSING: Kinds = ['end', 'reset'];
const POLLED: Kinds = [...CLOSING, 'data', 'connect'];

export class SharedTurns {
  readonly #context: Context;
  readonly #delays: Delays;

  constructor(context: Context, delays: Delays) {
    this.#context = context;
    this.#delays = delays;
  }

  /**
   * An execution shares at most one turn, soon after a request, a fault or a deviation. Otherwise each attempt of a retry loop would be a
   * choice, and `maxSteps` would cut the loop off before it ends or counts as hanging.
   */
  get isPossible(): boolean {
    return this.#context.lull.steps < LIMITS.sharedTurns.steps && this.#isAffordable;
  }

  get #isAffordable(): boolean {
    const { ledger } = this.#context;
    return !ledger.has('turn') && ledger.affords('turn');
  }

  /** The next arrival shares its turn with another one of its node, even a delayed one. */
  stepsAt(point: ChoicePoint): readonly Step[] {
    if (point.kind !== 'arrival' || !this.#isAffordable) return [];
    const { arrival, rivals } = point;
    const steps = rivals.flatMap((rival) => [
      ...this.#share(arrival, rival),
      ...this.#share(rival, arrival),
    ]);
    if (this.isPossible || steps.length === 0) return steps;
    this.#context.execution.onLimit(LIMITS.sharedTurns);
    return [];
  }

  #share(first: Arrival, second: Arrival): readonly Step[] {
    const segment = nextOf(second);
    if (!CLOSING.includes(nextOf(first)?.kind) || !POLLED.includes(segment?.kind)) return [];
    const { journal, loop } = this.#context;
    const [ending, reading] = [this.#usualStep(first), this.#usualStep(second)];
    if (ending === undefined || reading === undefined) return [];
    const take = () => {
      ending.take();
      journal.noteRemark('in one turn with the next step');
      // The first callback may close the second socket, or kill the node.
      loop.extendPoll(() => {
        if (nextOf(second) === segment && !reading.actor?.task.isDown) reading.take();
      });
    };
    return [{ ...ending, tag: `${ending.tag}+${reading.tag}`, cost: 'turn', take }];
  }

  #usualStep(arrival: Arrival): Step | undefined {
    const delays = this.#delays;
    return (delays.held.includes(arrival) ? delays.releases(arrival) : arrival.steps())[0];
  }
}

const nextOf = ({ end }: Arrival): Segment | undefined => end?.inbox[0];
