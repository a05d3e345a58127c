/** Connects the search to the branch coverage probes that the command's bundler inserts into the user's modules. */

import type { UserCode } from '../../../loading/user-code.mjs';

/** Instrumented code calls `onFirstHit` whenever it reaches a probe whose entry in `hits` is 0. */
export interface ProbeSink {
  /** Outside a search, this has the probes that ran while models were declared and traces were replayed. */
  hits: Uint8Array;
  onFirstHit: (id: number) => void;
}

/** The probes' sink and source locations, which the command's bundle provides. */
interface Instrumentation {
  readonly sink: ProbeSink;
  readonly code: UserCode;
}

let current: Instrumentation | undefined;

export function useInstrumentation(provided: Instrumentation): void {
  current = provided;
}

/** Undefined where the user's modules are not instrumented, as under a test runner. */
export const instrumentation = (): Instrumentation | undefined => current;
