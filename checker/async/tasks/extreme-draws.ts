/**
 * The rules for `Math.random` and `crypto.randomInt` that both executors share. One draw of an execution may be almost 0 or almost 1, which
 * takes both sides of any threshold. All others follow a fixed sequence, so random ids stay distinct.
 */

import { LIMITS } from '../../language/spec/async-limits.ts';

/** The smaller one has no exponent as a string, and both have enough digits for an id. */
const VALUES = { low: 0.0000012345678901, high: 0.9999987654321099 };

/** A draw by its position in a step, from 0, and the end of the range at which it lies. */
export interface ExtremeDraw {
  readonly index: number;
  readonly end: keyof typeof VALUES;
}

/** The alternatives to a step with this many draws. Many draws usually make the characters of an id. */
export const extremesOf = (draws: number): readonly ExtremeDraw[] =>
  (draws > LIMITS.draws.max ? [0, draws - 1] : [...Array(draws).keys()]).flatMap((index) => [
    { index, end: 'low' },
    { index, end: 'high' },
  ]);

export const drawText = ({ end }: Pick<ExtremeDraw, 'end'>): string =>
  `draws a random number of almost ${end === 'low' ? 0 : 1}`;

/** Counts the draws of the present step, and replaces one of them. */
export class StepDraws {
  count = 0;
  #extreme: ExtremeDraw | undefined;

  get hasExtreme(): boolean {
    return this.#extreme !== undefined;
  }

  beginStep(extreme?: ExtremeDraw): void {
    this.count = 0;
    this.#extreme = extreme;
  }

  /**
   * The value of the next draw, if it is the extreme one.
   * @param onUnexplored is called if the step has so many draws that some are never extreme
   */
  next(onUnexplored: () => void): number | undefined {
    const index = this.count++;
    if (index >= LIMITS.draws.max) onUnexplored();
    return index === this.#extreme?.index ? VALUES[this.#extreme.end] : undefined;
  }
}
