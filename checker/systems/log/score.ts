import { closestTo } from './closest.ts';
import type { Part } from './comparison.ts';
import type { Instead } from './follower.ts';

/** How many steps of one kind the log has, and how many of them the model explains with all that their lines show. */
export interface Tally {
  /** An action, or `receive vote`. */
  readonly name: string;
  readonly steps: number;
  readonly explained: number;
}

/** Differences of steps of one kind, in the same fields. */
export interface Finding<Example> {
  readonly name: string;
  readonly count: number;
  readonly first: Example;
}

/** A step of the log whose lines are being compared. */
interface Current {
  readonly tally: { name: string; steps: number; explained: number };
  /** Whether it received a message that the model does not send so: then a difference may only follow from that. */
  readonly isDoubtful: boolean;
  isExplained: boolean;
}

/** Counts for each kind of step how often the model explains it, and which differences are frequent. */
export class Score<Example> {
  readonly #tallies = new Map<string, Current['tally']>();
  readonly #findings = new Map<string, { name: string; count: number; first: Example }>();
  /** By the number of the process. */
  readonly #current: Current[] = [];

  /** A line shows a step. */
  begin(at: number, name: string, isDoubtful = false): void {
    const tally = this.#tallies.get(name) ?? { name, steps: 0, explained: 0 };
    this.#tallies.set(name, tally);
    tally.steps++;
    tally.explained++;
    this.#current[at] = { tally, isDoubtful, isExplained: true };
  }

  /** A line of the last step of a process differs. @param example makes what a report shows of the first difference of its kind */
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

  /** First those that are explained least. */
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
