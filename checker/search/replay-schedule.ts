/**
 * `holds replay` for code that runs against real servers or live fakes. Its traces have no states to compare, so the saved schedule is run
 * again.
 */

import type { Configuration } from '../language/spec/configuration.ts';
import { checkConfiguration } from './check.ts';
import type { ReplayResult } from './trace/replay.ts';
import { hasSameSteps } from './trace/same-schedule.ts';
import { withoutDate } from './trace/start-date.ts';
import type { Trace } from './trace/trace.ts';

export type ScheduleReplay = ReplayResult & {
  /** If the replay differs, the steps that the code takes now, provided that they still decide the property. */
  readonly current?: Trace | undefined;
  /** Whether the schedule may have meant another order than the one that was run. */
  readonly isOutdated?: boolean;
};

/**
 * Runs the schedule of a trace again. It is confirmed if the same steps decide the same property. Values such as timestamps may differ, and
 * so may the steps of timers, which a schedule can leave out.
 */
export async function replaySchedule(
  { schedule, property }: Trace,
  configuration: Configuration,
  signal: AbortSignal,
): Promise<ScheduleReplay> {
  if (schedule === undefined) {
    const difference = 'the trace has no schedule, because it was found with snapshots of fakes';
    return { verdict: 'differs', location: 'heading', differences: [difference] };
  }
  const options = {
    purpose: 'paths',
    strategy: 'bfs',
    seed: 1,
    limits: {},
    schedule,
    signal,
  } as const;
  const { properties, findings = [] } = await checkConfiguration(
    { ...configuration, violates: property.name },
    options,
  );
  const trace = properties.find(({ name }) => name === property.name)?.trace;
  if (trace !== undefined && hasSameSteps(trace.schedule, schedule))
    return { verdict: 'confirmed', trace };
  const verb = property.shows === 'witness' ? 'reached' : 'violated';
  const others = properties.filter(
    ({ name, status }) => status === 'violated' && name !== property.name,
  );
  const outdated = findings.find(({ code }) => code === 'schedule-outdated');
  const differences = [
    trace === undefined
      ? outdated
        ? `${outdated.seen} ${outdated.why}`
        : `"${property.name}" is not ${verb} when the code follows this schedule as far as it can`
      : `"${property.name}" is still ${verb}, but the code now takes other steps: ${withoutDate(trace.schedule ?? []).join(', ')}`,
    ...others.map(({ name, reason }) => `"${name}" is violated: ${reason}`),
  ];
  const isOutdated = outdated !== undefined;
  return { verdict: 'differs', location: 'property', differences, current: trace, isOutdated };
}
