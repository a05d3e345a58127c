/** Chooses the steps of a long trace that get a frame in its storyboard, the summary that precedes the full trace. */

import { isNeedless, type StoryboardFrame, type Trace } from './trace.ts';

/** Traces of up to this many steps need no storyboard. */
const MAX_SHORT_STEPS = 8;

const MAX_FRAMES = 8;

/** A step that may get a frame. */
interface Candidate {
  readonly step: number;
  readonly isMilestone: boolean;
  readonly hasWrongResult: boolean;
}

/** No rule for key steps can find a step whose fault is that it does too little. */
export const causeCaveat = ({ property }: Trace): string =>
  property.shows === 'violation' ? ' The cause may be another step.' : '';

/** The rule of `selectKeySteps`, for every view that shows the frames. */
export const describeFrames = (trace: Trace): string =>
  `Key steps are the last step, broken rules and the latest milestones of the spec.${causeCaveat(trace)}`;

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

/** The saved frames without those of needless steps. */
export const shownFrames = (trace: Trace): readonly StoryboardFrame[] =>
  (trace.frames ?? []).filter(({ step }) => !isNeedless(trace, step));

export const isLong = ({ length }: readonly unknown[]): boolean => length > MAX_SHORT_STEPS;
