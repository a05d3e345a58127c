/** Keeps a search with snapshots from reporting an execution that is possible only because a wait has skipped rounds of an interval. */

import { UsageError } from '../../../language/errors.ts';
import { LIMITS } from '../../../language/spec/async-limits.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { runInMacrotask } from '../../../search/limits/macrotask.ts';
import { limitsAfter, startStopwatch } from '../../../search/limits/stopwatch.ts';
import type { Monitor } from '../../../search/pipeline/monitor.ts';
import { replayPath } from '../../../search/trace/build-trace.ts';
import type { SearchPath } from '../../../search/trace/trace.ts';
import type { State } from './state.ts';
import type { Waits } from './waits.ts';

/** If a task on a path that the search has found behaves differently with all rounds, searches again without the waits that skip any. */
export function withAllRounds(search: Monitor, waits: Waits): Monitor {
  return async (engine, configuration, declared, options) => {
    const elapsed = startStopwatch();
    const result = await search(engine, configuration, declared, options);
    if (!waits.processes.some((process) => process.hasQuietInterval)) return result;
    const { exploration, violation } = result;
    const found = exploration.decisions.filter((decision) => decision.kind === 'found');
    const paths = [...found, violation, exploration.failure].flatMap((one) => one?.path ?? []);
    const skippedOn = (path: SearchPath) => skippingLogsOn(path, configuration, waits);
    const isReal = () =>
      paths.flatMap(skippedOn).every(({ replayer, log }) => replayer.isSameWithAllRounds(log));
    if (await runInMacrotask(isReal)) return result;
    const { disk: _, ...inMemory } = options;
    if (await runInMacrotask(() => options.prefix && skippedOn(options.prefix)[0]))
      throw new UsageError(
        'The search cannot continue this trace, because a wait in it skips rounds of an interval, and the code later depends on their number. Check the spec without the trace.',
      );
    waits.maySkipRounds = false;
    waits.onLimit(LIMITS.countedRounds);
    const limits = limitsAfter(options.limits, elapsed());
    return search(engine, configuration, declared, { ...inMemory, limits });
  };
}

/** The last log of each incarnation in which rounds were skipped. */
function skippingLogsOn(path: SearchPath, configuration: Configuration, { processes }: Waits) {
  // The states are those of this model.
  const states = replayPath(configuration, path)[0]!.steps.map(({ target }) => target as State);
  return processes.flatMap(({ taskIn, replayer }) => {
    const logs = states.map((state) => {
      const hidden = taskIn(state)[HIDDEN_FIELD];
      return hidden && 'events' in hidden ? hidden : hidden?.lastLog;
    });
    return logs.flatMap((log, index) => {
      const isLast = log && log.events.length > (logs[index + 1]?.events.length ?? 0);
      return isLast && replayer.replay(log).hasSkipped ? { replayer, log } : [];
    });
  });
}
