/**
 * Tracks the possible states of one process through its log lines during trace validation, and recovers a state after a line that does not
 * match.
 */

import type { Envelope } from '../../language/model/subject.ts';
import type { Json } from '../../language/values/canonical.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { nameOfAction } from '../../search/semantics/transition-text.ts';
import { findMismatches } from '../../search/trace/mismatch.ts';
import { asShown } from './as-shown.ts';
import { type Candidates, Comparison, listOf, type Mismatch } from './comparison.ts';
import { Flights, type Sent } from './flights.ts';
import type { Shown } from './mapping.ts';
import { type LogStep, nameOfStep, type ProcessSteps } from './process-steps.ts';
import type { Projection } from './projection.ts';

/** The logged value that does not match, and the values that the model has instead. */
export interface Instead {
  readonly shown: Json;
  /** States or messages. */
  readonly instead: readonly Json[];
  /** For an `unsent` message, the messages that the process received earlier, since this may be a duplicate. Otherwise empty. */
  readonly gone: readonly Json[];
}

/** How a process arrived at a line that does not match. */
export interface Background {
  /** The actions that are enabled there. */
  readonly possible: readonly string[];
  /** The last steps of the process, and the steps that sent the messages which these received, in order. */
  readonly past: readonly LogStep[];
}

/** How many steps are kept to recognize duplicate messages, and how many of them a report shows. */
const KEPT = 100;
const LAST_STEPS = 6;

export class Follower {
  /** The messages in flight to the process. */
  readonly arriving: Flights;
  readonly #projection: Projection;
  readonly #comparison: Comparison;
  readonly #actions: readonly string[];
  #candidates: Candidates;
  readonly #past: LogStep[] = [];

  /** @param mayDuplicate whether a message may arrive more than once */
  constructor(at: number, steps: ProcessSteps, projection: Projection, mayRepeat: boolean) {
    this.#projection = projection;
    this.arriving = new Flights(projection, mayRepeat);
    this.#comparison = new Comparison(at, steps, projection, this.arriving);
    this.#actions = steps.actionsOf(at);
    this.#candidates = steps.starts(at).map((start) => ({ ...start, unshown: [] }));
  }

  /** The fields of its state that no line logs. */
  get neverShown(): readonly string[] {
    return this.#projection.neverShown(this.#candidates[0]!);
  }

  /** The states after one interpretation of a line, or its first part that does not match. */
  compare(reading: Shown, line: number): Candidates | Mismatch {
    return this.#comparison.compare(this.#candidates, reading, line);
  }

  /** Advances to the states after a line. Returns the steps to the first of them, and the messages sent on the path to any of them. */
  accept({ receives }: Shown, candidates: Candidates) {
    const { steps } = candidates[0]!;
    this.#candidates = candidates.map((one) => ({ ...one, steps: [] }));
    this.#past.push(...steps);
    if (this.#past.length > 2 * KEPT) this.#past.splice(0, KEPT);
    if (receives !== undefined) this.arriving.arrive(this.#projection.keyOfFields(receives));
    return { steps, sent: sentByAny(candidates) };
  }

  /**
   * The states from which to continue after a mismatching line: those that are one step of any kind away and agree with the logged state,
   * or else the last known state as `resume` changes it. Empty if there is neither.
   * @param loggedState the state fields in the line
   */
  statesLike(
    look: object | undefined,
    { part, shown, from }: Mismatch,
    line: number,
    resume: (local: unknown) => unknown,
  ): Candidates {
    if (part === 'unmatched') return this.#candidates;
    const isLike = (one: Candidates[number]) =>
      look === undefined || this.#projection.fits(look, one);
    // The step itself may be right, and only one of its messages wrong.
    const sameStep = part === 'sends' ? from.filter(isLike) : [];
    if (sameStep.length > 0)
      return nearest(sameStep, ({ unshown }) => Math.min(...unshown.map(this.#distanceTo(shown))));
    const last = from[0]!;
    const others = this.#comparison.afterAnyStep(this.#candidates, isLike, line);
    // The messages of the line's own step were sent, although it leads to another state.
    if (part === 'after' && others.length > 0)
      return others.map(({ local, timers }) => ({ ...last, local, timers }));
    if (others.length > 0) return others;
    const local = resume(last.local);
    return local === undefined ? [] : [{ ...last, local }].filter(isLike);
  }

  /**
   * Continues from recovered states before or after a mismatching line. Its messages count as sent; those that the model sends differently
   * are replaced by the model's closest message.
   */
  goOn(reading: Shown, states: Candidates, isBefore: boolean) {
    if (isBefore) {
      const settled = states.map((one) => ({ ...one, unshown: [] }));
      return { ...this.accept({ process: reading.process }, settled), replaced: [] };
    }
    const replaced: (readonly [key: string, instead: Envelope | undefined])[] = [];
    const [first, ...others] = states;
    let { unshown } = first!;
    for (const shown of listOf(reading.sends)) {
      const key = this.#projection.keyOfFields(shown);
      const [instead] = nearest(unshown, this.#distanceTo(shown));
      if (instead === undefined || this.#projection.keyOf(instead) !== key)
        replaced.push([key, instead && this.#asShown(instead, shown)]);
      unshown = unshown.filter((one) => one !== instead);
    }
    return { ...this.accept(reading, [{ ...first!, unshown }, ...others]), replaced };
  }

  #asShown(sent: Envelope, shown: object): Envelope {
    return asShown(
      sent,
      this.#projection.form(shown),
      (one) => this.#projection.message(one) ?? null,
    );
  }

  /** How much a message differs from a logged one. A different receiver counts most. */
  #distanceTo(shown: unknown): (one: Envelope) => number {
    const form = this.#projection.form(shown);
    const values: readonly unknown[] = Object.values(Object(form));
    return (one) =>
      (values.includes(this.#projection.form(one.to)) ? 0 : 100) +
      findMismatches(form, this.#projection.message(one) ?? null, '').length;
  }

  /** The name of the step in a mismatching line. */
  nameOf({ act, receives }: Shown, { from }: Mismatch): string {
    const key = receives && this.#projection.keyOfFields(receives);
    const known = [...(from[0]?.steps ?? []), ...this.#past].findLast(
      ({ received }) => received !== undefined && this.#projection.keyOf(received) === key,
    );
    if (receives !== undefined) return known ? nameOfStep(known) : 'receive an unsent message';
    if (act === undefined) return 'restart';
    return this.#actions.includes(act) ? nameOfAction(act) : `timer ${act}`;
  }

  /** Pairs the logged part that does not match with the model's values. */
  insteadOf({ part, shown, from }: Mismatch): Instead {
    /** Empty for a message that is never logged. */
    const form = (one: Envelope) => this.#projection.message(one) ?? [];
    const messages =
      part === 'unsent'
        ? this.arriving.all.map(({ message }) => message)
        : from.flatMap(({ unshown }) => unshown);
    const nearby = part === 'sends' ? nearest(messages, this.#distanceTo(shown)) : messages;
    return {
      shown: this.#projection.form(shown),
      instead:
        part === 'before' || part === 'after'
          ? from.map((one) => this.#projection.state(one))
          : nearby.flatMap(form),
      gone:
        part === 'unsent'
          ? this.#past.flatMap(({ received }) => (received ? form(received) : []))
          : [],
    };
  }

  backgroundOf({ part, from }: Mismatch): Background {
    const now = part === 'unsent' ? [] : (from[0]?.steps ?? []);
    const past = [...this.#past.slice(-LAST_STEPS), ...now];
    const causes = past.flatMap(({ cause }) => cause ?? []);
    return {
      possible: this.#comparison.possibleIn(this.#candidates[0]!),
      past: [...new Map([...causes, ...past].map((one) => [one.turn, one])).values()].sort(
        (one, other) => one.turn - other.turn,
      ),
    };
  }
}

/** The items with the minimal distance. */
function nearest<One>(all: readonly One[], distance: (one: One) => number): readonly One[] {
  const distances = all.map(distance);
  const least = Math.min(...distances);
  return all.filter((_, at) => distances[at] === least);
}

function sentByAny(candidates: Candidates): readonly Sent[] {
  const all = candidates.map(({ steps }) =>
    steps.flatMap((by) => by.sent.map((message) => ({ message, by }))),
  );
  if (all.length === 1) return all.flat();
  // Equal messages from one candidate have different positions, so they all count.
  const byText = all.flatMap((sent) =>
    sent.map((one, place) => [`${place} ${canonicalKey(one.message)}`, one] as const),
  );
  return [...new Map(byText).values()];
}
