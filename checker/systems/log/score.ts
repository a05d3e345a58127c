/** The statistics of trace validation: how often each kind of step matches the model, and which differences are frequent. */

import { closestTo } from './closest.ts';
import type { Part } from './comparison.ts';
import type { Instead } from './follower.ts';

/** How many steps of one kind the log has, and how many of them match the model completely. `--format json` prints these fields. */
export interface Tally {
  /** An action, or `receive vote`. */
  readonly name: string;
  readonly steps: number;
  readonly explained: number;
}

/** The differences of one kind of step in the same fields. */
export interface Finding<Example> {
  readonly name: string;
  readonly count: number;
  readonly first: Example;
}

/** A step of the log whose lines are being compared. */
interface Current {
  readonly tally: { name: string; steps: number; explained: number };
  /** Whether it received a message that the model sends differently, so that a difference may only be a consequence of that. */
  readonly isDoubtful: boolean;
  isExplained: boolean;
}

export class Score<Example> {
  readonly #tallies = new Map<string, Current['tally']>();
  readonly #findings = new Map<string, { name: string; count: number; first: Example }>();
  /** By process index. */
  readonly #current: Current[] = [];

  /** Counts a step that a line begins. */
  begin(at: number, name: string, isDoubtful = false): void {
    const tally = this.#tallies.get(name) ?? { name, steps: 0, explained: 0 };
    this.#tallies.set(name, tally);
    tally.steps++;
    tally.explained++;
    this.#current[at] = { tally, isDoubtful, isExplained: true };
  }

  /**
   * Counts a mismatch in the current step of a process.
   * @param example builds the details that a report shows for the first difference of a group
   */
  differ(at: number, part: Part, instead: Instead, example: () => Example): void {
    const current = this.#current[at];
    if (current?.isExplained) {
      current.isExplained = false;
      current.tally.explained--;
      if (current.isDoubtful) current.tally.steps--;
    }
    if (current?.isDoubtful) return;
    const name = current?.tally.name ?? 'start';
    const places = closestTo(instead, part).places?.map(({ path: place }) =>
      place.replace(/\d+/g, ''),
    );
    const key = [name, part, ...new Set(places)].join('\n');
    const finding = this.#findings.get(key) ?? { name, count: 0, first: example() };
    finding.count++;
    this.#findings.set(key, finding);
  }

  /** The kinds of steps with the lowest share of matches come first. */
  get tallies(): readonly Tally[] {
    const share = ({ steps, explained }: Tally) => explained / steps;
    return [...this.#tallies.values()]
      .filter(({ steps }) => steps > 0)
      .sort((one, other) => share(one) - share(other) || other.steps - one.steps);
  }

  /** The most frequent first. */
  get findings(): readonly Finding<Example>[] {
    return [...this.#findings.values()].sort((one, other) => other.count - one.count);
  }
}
