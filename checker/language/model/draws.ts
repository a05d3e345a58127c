/** The API for random choices, or draws. Only a liveness property with `probability: 1` tells them apart from other choices. */

import { describeValue, ModelError, SCALE_DURATIONS } from '../errors.ts';
import { createdEffects, type Message, Step, type TimerChange } from './effects.ts';

/**
 * Marks steps as the outcomes of one random draw, in which each has a probability above 0.
 * @param steps the outcomes. For one that has no effect, write a step to the same local state.
 */
export function atRandom<Local, M extends Message>(
  steps: readonly Step<Local, M>[],
): readonly Step<Local, M>[] {
  const wrong = Array.isArray(steps) ? steps.filter((step) => !(step instanceof Step)) : [steps];
  if (wrong.length > 0)
    throw new ModelError(
      `atRandom takes an array of a role's steps, but found ${describeValue(wrong[0])}. Write atRandom(values.map((value) => step(…))), with a step to the same state for an outcome without effect. Only pure roles can draw.`,
    );
  const draw = {};
  return steps.map(({ next, sends, timers, choice }) => {
    const outcome = new Step(next, sends, timers, choice, draw);
    createdEffects.onCreate?.(outcome, atRandom);
    return outcome;
  });
}

/** The range of a timer's duration. Made by `randomTicks`. */
export class RandomTicks {
  readonly from: number;
  readonly to: number;

  constructor(from: number, to: number) {
    this.from = from;
    this.to = to;
  }
}

/** Each duration multiplies the state space. */
const MAX_DURATIONS = 20;

/**
 * Makes a duration for `start` that is drawn whenever the timer is started.
 * @param from the fewest ticks
 * @param to the most ticks
 */
export function randomTicks(from: number, to: number): RandomTicks {
  if ([from, to].every(Number.isInteger) && from >= 0 && from <= to && to - from < MAX_DURATIONS)
    return new RandomTicks(from, to);
  const isTooWide = [from, to].every(Number.isInteger) && to - from >= MAX_DURATIONS;
  throw new ModelError(
    `randomTicks(${describeValue(from)}, ${describeValue(to)}) is invalid. Pass the fewest and the most ticks, as whole numbers that span at most ${MAX_DURATIONS} durations: randomTicks(2, 3).${isTooWide ? ` ${SCALE_DURATIONS}` : ''}`,
  );
}

export const timerStart = (timer: string, ticks: number | RandomTicks): TimerChange =>
  ticks instanceof RandomTicks ? { timer, ticks: ticks.from, upTo: ticks.to } : { timer, ticks };
