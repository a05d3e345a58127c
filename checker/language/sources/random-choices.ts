import type { Finding } from '../findings/finding.ts';
import { callerLocation } from '../findings/stack.ts';

/**
 * Records where the code under test draws a random number that it may branch on, and warns about it, because the search explores only one
 * value of each draw.
 */
export class RandomChoices {
  readonly #firstUses = new Map<string, ReturnType<typeof callerLocation>>();

  /** Must be called from within the function, so that the stack shows its caller. */
  readonly record = (source: string): void => {
    if (!this.#firstUses.has(source)) this.#firstUses.set(source, callerLocation());
  };

  toJSON = (): unknown => [...this.#firstUses.keys()];

  findings(): readonly Finding[] {
    return Array.from(this.#firstUses, ([source, locate]) => ({
      code: 'random-not-explored',
      subject: source,
      location: locate(),
      seen: `The code calls ${source}, which follows one fixed sequence during a check.`,
      why: 'A branch or a delay that depends on the number was explored for only one value.',
      remedy:
        'Pass the number in, and try the values that matter in scopes. If it only makes an id, use crypto.randomUUID or accept this warning.',
    }));
  }
}
