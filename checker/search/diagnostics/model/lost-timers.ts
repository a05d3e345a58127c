/** A restart runs only `recover`. This file warns of a role that has none, and so comes back without the timers that it started with. */

import { ignoringErrors } from '../../../language/errors.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import type { ProtocolProcess } from '../../../language/model/instance.ts';
import { definitionOf } from '../../../language/model/mutable/pure-role.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { joinNames } from '../../../language/values/format.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import { functionLocation } from '../../reflection/function-location.ts';
import type { ModelState } from '../../semantics/transition-system.ts';
import {
  followTransitions,
  initialExecutions,
  type ModelExecution,
} from '../../trace/execution.ts';
import { decodeProcess } from '../../trace/process-json.ts';
import type { FinishedSearch } from '../detector.ts';

/**
 * Without `recover`, every restart loses the same timers, so one at the very start shows them. A bound may only delay restarts, so the bounds
 * are ignored if the search has seen any.
 */
export function findLostTimers({ configuration, actions }: FinishedSearch): readonly Finding[] {
  if (configuration.environment.budget.restart === 0) return [];
  const hasRestarted = actions.some(({ name, taken }) => name === 'restart' && taken > 0);
  const scope = hasRestarted ? { ...configuration, bounds: [] } : configuration;
  const findings = configuration.model.processes
    .filter(({ role }) => role.timers && !(definitionOf(role) ?? role).recover)
    .flatMap((process) => {
      const executions = immediateRestarts(scope, process);
      const lost = new Set(executions.flatMap((execution) => timersLostIn(execution, process)));
      return lost.size === 0 ? [] : timersNotRestarted(process, [...lost].sort());
    });
  return uniqueBy(findings, ({ subject }) => subject);
}

/** The executions in which a process only crashes and restarts, for each set of timers that it can start with. */
function immediateRestarts(
  configuration: Configuration,
  process: ProtocolProcess,
): readonly ModelExecution[] {
  const transitions = [
    { kind: 'crash', process: String(process.id) },
    { kind: 'restart', process: String(process.id) },
  ] as const;
  const starts = uniqueBy(initialExecutions(configuration), (empty) =>
    runningTimers(empty, empty.start, process).join(),
  );
  return starts.flatMap((start) => {
    // If the model throws, the search reports it.
    const found = ignoringErrors(() =>
      followTransitions(configuration, [start], transitions, () => true),
    );
    return found === undefined || 'obstacle' in found ? [] : found;
  });
}

/** The timers that run at the start but not after a restart. A durable timer is missing only if it has fired or was stopped. */
function timersLostIn(execution: ModelExecution, process: ProtocolProcess): readonly string[] {
  const { durableTimers = [] } = process.role;
  return execution.steps.flatMap(({ transition, target }) => {
    if (transition.kind !== 'restart' || transition.process !== String(process.id)) return [];
    const kept = [...durableTimers, ...runningTimers(execution, target, process)];
    return runningTimers(execution, execution.start, process).filter(
      (timer) => !kept.includes(timer),
    );
  });
}

const runningTimers = (
  { system }: ModelExecution,
  state: ModelState,
  { id }: ProtocolProcess,
): readonly string[] => Object.keys(decodeProcess(system.jsonOf(state)[String(id)]).timers);

const timersNotRestarted = (
  { role, roleName }: ProtocolProcess,
  timers: readonly string[],
): Finding => ({
  code: 'timers-not-restarted',
  subject: roleName,
  location: functionLocation(role.initial),
  seen: `A process of role ${roleName} restarts without its initial ${timers.length === 1 ? 'timer' : 'timers'} ${joinNames(timers)}, because the role has no recover.`,
  why: 'A restart starts neither initialTimers nor the timers of initial, so work that the real process repeats on every boot is untested.',
  remedy:
    'Add a recover that starts the timers that a real restart would, or list those that survive a crash in durableTimers.',
});
