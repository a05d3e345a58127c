/** What every view of a storyboard shows of its frames, and says about their choice. */

import { isNeedless, type StoryboardFrame, type Trace } from '../../search/trace/trace.ts';

/** No rule for key steps can find a step whose fault is that it does too little. */
export const causeCaveat = ({ property }: Trace): string =>
  property.shows === 'violation' ? ' The cause may be another step.' : '';

/** The rule of `selectKeySteps`, for every view that shows the frames. */
export const describeFrames = (trace: Trace): string =>
  `Key steps are the last step, broken rules and the latest milestones of the spec.${causeCaveat(trace)}`;

/** The saved frames without those of needless steps. */
export const shownFrames = (trace: Trace): readonly StoryboardFrame[] =>
  (trace.frames ?? []).filter(({ step }) => !isNeedless(trace, step));
