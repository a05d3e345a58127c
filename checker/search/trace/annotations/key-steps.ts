/** Chooses the steps of a long trace that get a frame in its storyboard, the summary that precedes the full trace. */

/** Traces of up to this many steps need no storyboard. */
const MAX_SHORT_STEPS = 8;

const MAX_FRAMES = 8;

/** A step that may get a frame. */
interface Candidate {
  readonly step: number;
  readonly isMilestone: boolean;
  readonly hasWrongResult: boolean;
}

/**
 * Selects steps by priority: the last step, the one that makes the property false and the first at which a variant's rule returns a wrong
 * result, then other wrong results, then milestones, which are events that the spec names.
 */
export function selectKeySteps<Step extends Candidate>(
  steps: readonly Step[],
  falsifying = 0,
): readonly Step[] {
  const firstWrong = steps.find(({ hasWrongResult }) => hasWrongResult)?.step;
  const weightOf = ({ step, hasWrongResult, isMilestone }: Step) =>
    [steps.length, falsifying, firstWrong].includes(step)
      ? 3
      : hasWrongResult
        ? 2
        : Number(isMilestone);
  return steps
    .filter((candidate) => weightOf(candidate) > 0)
    .toSorted((a, b) => weightOf(b) - weightOf(a) || b.step - a.step)
    .slice(0, MAX_FRAMES)
    .toSorted((a, b) => a.step - b.step);
}

export const isLong = ({ length }: readonly unknown[]): boolean => length > MAX_SHORT_STEPS;
