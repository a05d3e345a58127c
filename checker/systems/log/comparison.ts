/**
 * The core step of trace validation: matches one log line against the states in which its process may be, and returns the states that
 * remain.
 */

import { ModelError } from '../../language/errors.ts';
import type { Envelope } from '../../language/model/subject.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import type { Flights } from './flights.ts';
import type { Shown } from './mapping.ts';
import { type ProcessSteps, type Reached, stepsOrNone } from './process-steps.ts';
import type { Projection } from './projection.ts';

/**
 * The reasons why a line may not match the model, in the order in which they are checked:
 * - `unmatched`: the process sent a message in its previous step, and no line has logged it
 * - `before`: the state before the step differs
 * - `unsent`: the line receives a message that is not in flight
 * - `act`: the action or restart is not possible
 * - `sends`: the model does not send a message of the line
 * - `after`: the state after the step differs
 */
export type Part = 'unmatched' | 'before' | 'unsent' | 'act' | 'sends' | 'after';

/** The first part of a line that does not match. */
export interface Mismatch {
  readonly part: Part;
  /** The number of earlier parts, which match. */
  readonly fitting: number;
  readonly shown: unknown;
  /** The states that match the earlier parts. */
  readonly from: readonly Candidate[];
}

/** A state in which a process may be after its lines so far. */
export interface Candidate extends Reached {
  /** The messages that the last step of the process sent, and that no line has logged yet. */
  readonly unshown: readonly Envelope[];
}

export type Candidates = readonly Candidate[];

/** More candidates than this mean that the log contains too little information. */
const MOST_CANDIDATES = 1000;

/** When any step must be guessed, only this many of the latest messages in flight are tried, and this many states are kept. */
const MOST_TRIED = 50;
const MOST_GUESSED = 10;

export class Comparison {
  readonly #steps: ProcessSteps;
  readonly #projection: Projection;
  readonly #arriving: Flights;
  readonly #actions: readonly string[];

  /** @param arriving the messages in flight to the process */
  constructor(at: number, steps: ProcessSteps, projection: Projection, arriving: Flights) {
    this.#steps = steps;
    this.#projection = projection;
    this.#arriving = arriving;
    this.#actions = steps.actionsOf(at);
  }

  /** The states after one interpretation of a line, or its first part that does not match. */
  compare(before: Candidates, reading: Shown, line: number): Candidates | Mismatch {
    let from = before;
    let fitting = 0;
    for (const [part, shown, compared] of this.#parts(reading, line)) {
      const next = compared(from);
      if (next.length === 0) return { part, fitting, shown, from };
      from = next;
      fitting++;
    }
    return from.length < 2 ? from : distinct(from);
  }

  /** Guesses a step: returns up to `MAX_GUESSED_STATES` wanted states that are at most one step of any kind away. */
  afterAnyStep(
    before: Candidates,
    isWanted: (one: Candidate) => boolean,
    line: number,
  ): Candidates {
    const found = new Map<string, Candidate>();
    for (const one of this.#nextTo(before, line)) {
      if (found.size === MOST_GUESSED) break;
      if (isWanted(one)) found.set(keyOf(one), one);
    }
    return [...found.values()];
  }

  *#nextTo(before: Candidates, line: number): Generator<Candidate> {
    yield* before;
    const arriving = this.#arriving.all.slice(-MOST_TRIED);
    for (const from of before) {
      const steps = [
        ...this.#steps.namesOf(from.at).map((name) => () => this.#steps.act(from, name, line)),
        ...arriving.map(
          ({ message, by }) =>
            () =>
              this.#steps.receive(from, message, by, line),
        ),
        () => this.#steps.restart(from, line),
      ];
      for (const step of steps)
        for (const reached of stepsOrNone(step)) yield this.#candidate(reached);
    }
  }

  /** The actions that are enabled in a state. */
  possibleIn(state: Candidate): readonly string[] {
    return this.#actions.filter(
      (name) => stepsOrNone(() => this.#steps.act(state, name, 0)).length > 0,
    );
  }

  /** The parts of a line in order, each with a function that advances or filters the candidate states. */
  *#parts(
    reading: Shown,
    line: number,
  ): Generator<readonly [Part, unknown, (from: Candidates) => Candidates]> {
    const { before, act, input, receives, restarts, sends, after } = reading;
    const next = (reached: readonly Reached[]) => reached.map((one) => this.#candidate(one));
    const fitting = (state: object) => (from: Candidates) =>
      from.filter((one) => this.#projection.fits(state, one));
    if (isStep(reading))
      yield ['unmatched', null, (from) => from.filter((one) => this.#isSettled(one))];
    if (isStep(reading) || sends === undefined)
      yield ['before', before, (from) => this.#withUnlogged(from, line)];
    if (before !== undefined) yield ['before', before, fitting(before)];
    if (receives !== undefined) {
      const all = this.#arriving.like(this.#projection.keyOfFields(receives));
      const received = (from: Candidate) =>
        all.flatMap(({ message, by }) => this.#steps.receive(from, message, by, line));
      yield ['unsent', receives, (from) => next(from.flatMap(received))];
    }
    const given = input === undefined ? undefined : () => input;
    if (act !== undefined)
      yield [
        'act',
        act,
        (from) => next(from.flatMap((one) => this.#steps.act(one, act, line, given))),
      ];
    if (restarts)
      yield [
        'act',
        'restart',
        (from) => next(from.flatMap((one) => this.#steps.restart(one, line))),
      ];
    for (const message of listOf(sends)) {
      const key = this.#projection.keyOfFields(message);
      yield ['sends', message, (from) => from.flatMap((one) => this.#withShown(one, key))];
    }
    if (after !== undefined) yield ['after', after, fitting(after)];
  }

  #candidate(reached: Reached): Candidate {
    const { sent = [] } = reached.steps.at(-1) ?? {};
    const { unlogged } = this.#projection;
    return { ...reached, unshown: sent.filter(({ message }) => !unlogged.includes(message.kind)) };
  }

  /** Whether every message of the last step has been logged. */
  #isSettled({ unshown }: Candidate): boolean {
    return unshown.every((one) => this.#projection.keyOf(one) === '');
  }

  /** Marks a message of the last step as logged. Returns no state if the step did not send such a message. */
  #withShown(one: Candidate, key: string): Candidates {
    const place = one.unshown.findIndex((sent) => this.#projection.keyOf(sent) === key);
    return place < 0 ? [] : [{ ...one, unshown: one.unshown.toSpliced(place, 1) }];
  }

  /** The states, and those to which unlogged actions lead. */
  #withUnlogged(from: Candidates, line: number): Candidates {
    const hidden = this.#projection.unlogged.filter((name) => this.#actions.includes(name));
    if (hidden.length === 0) return from;
    const all = new Map(from.map((one) => [keyOf(one), one]));
    // The iteration also visits the entries that it adds.
    for (const one of all.values()) {
      if (!this.#isSettled(one)) continue;
      for (const reached of hidden.flatMap((name) => this.#steps.act(one, name, line))) {
        const next = { ...this.#candidate(reached), unshown: [] };
        if (!all.has(keyOf(next))) all.set(keyOf(next), next);
      }
      if (all.size > MOST_CANDIDATES)
        throw new ModelError(
          `more than ${MOST_CANDIDATES} states match, because the log contains too little information. Log the actions listed in unlogged: ${hidden.join(', ')}.`,
        );
    }
    return [...all.values()];
  }
}

/** Whether a line logs a new step. Otherwise it belongs to the previous one. */
export const isStep = ({ act, receives, restarts }: Shown): boolean =>
  act !== undefined || receives !== undefined || restarts === true;

export const listOf = (sends: Shown['sends'] = []): readonly object[] =>
  // `Array.isArray` does not narrow a readonly array.
  Array.isArray(sends) ? (sends as readonly object[]) : [sends];

const keyOf = ({ local, timers, unshown }: Candidate): string =>
  canonicalKey([local, timers, unshown]);

const distinct = (all: Candidates): Candidates => [
  ...new Map(all.map((one) => [keyOf(one), one])).values(),
];
