import type { Transition } from '../semantics/transition.ts';
import { descriptionOf } from '../semantics/transition-text.ts';

const MAX_STEPS = 10;

/** A sentence with the steps that lead to the state that a warning is about. Of a long path, it has the last ones. */
export function leadingStepsText(steps: readonly Transition[]): string {
  if (steps.length === 0) return 'This is an initial state.';
  const which =
    steps.length > MAX_STEPS ? `last ${MAX_STEPS} of the ${steps.length} steps` : 'steps';
  const first = Math.max(0, steps.length - MAX_STEPS);
  const shown = steps
    .slice(first)
    .map((step, index) => `(${first + index + 1}) ${descriptionOf(step)}`);
  return `The ${which} that lead there: ${shown.join('; ')}.`;
}
