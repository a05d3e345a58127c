import type { Figures } from './figures.ts';
import { dependentReadsPerSecond } from './memory-probe.ts';
import { run, warmUp } from './run.ts';

/** The measurements of one case. */
export interface Measured extends Figures {
  /** In the time of the search alone. */
  readonly transitionsPerSecond: number;
  readonly bytesPerState: number;
  readonly modelRuns: number;
  /** The number of transitions in the time of one dependent read of a 512 MB array, which this machine makes just after. */
  readonly timesProbe: number;
}

export async function measure(args: string): Promise<Measured> {
  await warmUp(args);
  const { report, ...usage } = await run(args);
  const { states, transitions, seconds, bytesPerState, modelRuns = 0 } = report;
  const transitionsPerSecond = transitions / seconds;
  return {
    ...{ states, transitions, ...usage, transitionsPerSecond, bytesPerState, modelRuns },
    timesProbe: transitionsPerSecond / dependentReadsPerSecond(),
  };
}
