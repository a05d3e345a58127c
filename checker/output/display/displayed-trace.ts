import type { Trace, TraceStep } from '../../search/trace/trace.ts';

/** A step that may stand for several steps of the saved trace. */
export interface DisplayedTraceStep extends TraceStep {
  /** Only in the result of `storyOf`: what a correct process signs, or who has signed what in a certificate. */
  readonly signatures?: readonly string[];
  readonly isCertificate?: true;
  /** Only in the result of `withFoldedTicks`: the number of ticks that the step stands for, which is 0 if a later step stands for it. */
  readonly ticks?: number;
}

/** A trace that may have been condensed for a view. */
export interface DisplayedTrace extends Trace {
  readonly steps: readonly DisplayedTraceStep[];
  /** Only in the result of `storyOf`: the number of steps before it was condensed. */
  readonly savedSteps?: number;
}
