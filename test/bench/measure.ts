import { dependentReadsPerSecond } from './memory-probe.ts';
import { run, type Usage } from './run.ts';

/** The measurements of one case. */
export interface Measured extends Usage {
  readonly states: number;
  readonly transitions: number;
  /** In the time of the search alone. */
  readonly transitionsPerSecond: number;
  readonly bytesPerState: number;
  readonly modelRuns: number;
  /** The number of transitions in the time of one dependent read of a 512 MB array, which this machine makes just after. */
  readonly timesProbe: number;
  /** The number of transitions in the time in which the reference engine takes one, in its first seconds. It has no covering search. */
  readonly timesReference?: number;
}

export async function measure(args: string): Promise<Measured> {
  const { report, ...usage } = await run(args);
  const reference = report.covering
    ? undefined
    : await run(`${args} --engine reference --max-seconds 5`);
  const { states, transitions, seconds, bytesPerState, modelRuns = 0 } = report;
  const transitionsPerSecond = transitions / seconds;
  return {
    ...{ states, transitions, ...usage, transitionsPerSecond, bytesPerState, modelRuns },
    timesProbe: transitionsPerSecond / dependentReadsPerSecond(),
    ...(reference && {
      timesReference:
        (transitionsPerSecond * reference.report.seconds) / reference.report.transitions,
    }),
  };
}
