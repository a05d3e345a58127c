import { execFileSync } from 'node:child_process';
import { medianOf, medians } from './against.ts';
import type { Figures } from './figures.ts';
import { HERE, run, warmUp } from './run.ts';

/** The measurements of one case. */
export interface Measured extends Figures {
  /** In the time of the search alone. */
  readonly transitionsPerSecond: number;
  readonly bytesPerState: number;
  readonly modelRuns: number;
  /** The number of transitions in the time of one dependent read of a 512 MB array, which this machine makes just after. */
  readonly timesProbe: number;
}

/** The probe needs a process of its own, because on Linux a child's peak memory is at least its parent's size when it was started. */
function dependentReadsPerSecond(): number {
  const args = ['--import', 'tsx/esm', 'test/bench/memory-probe.ts'];
  return Number(execFileSync(process.execPath, args, { cwd: HERE, encoding: 'utf8' }));
}

export async function measure(args: string, count: number): Promise<Measured> {
  await warmUp(args);
  const first = await run(args);
  const runs = [first];
  while (runs.length < count) runs.push(await run(args));
  const { states, transitions, bytesPerState, modelRuns = 0 } = first.report;
  const transitionsPerSecond = transitions / medianOf(runs.map(({ report }) => report.seconds));
  return {
    ...{ states, transitions, ...medians(runs), transitionsPerSecond, bytesPerState, modelRuns },
    timesProbe: transitionsPerSecond / dependentReadsPerSecond(),
  };
}
