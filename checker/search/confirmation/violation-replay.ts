/** Tests whether a counterexample is also one of another configuration: with other settings, or with or without a variant's change. */

import { ignoringErrors } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { Deadline } from '../limits/deadline.ts';
import { runAttributed } from '../limits/running-call.ts';
import { showsViolationIn } from '../trace/replay.ts';
import type { Trace } from '../trace/trace.ts';

/**
 * The scope in which a trace violates its property; undefined if there is none, or the deadline passes. The settings in the trace only decide
 * which scope is tried first. A schedule of live fakes is not replayed, since such a replay ignores the bounds.
 */
export function findViolatedScope(
  trace: Trace,
  scopes: readonly Configuration[],
  deadline: Deadline,
): Promise<Configuration | undefined> {
  const ordered = [
    ...new Set([...scopes.filter((scope) => hasSettingsOf(trace, scope)), ...scopes]),
  ];
  // If the model throws, only a search can say where.
  const showsViolation = (scope: Configuration) =>
    !scope.isLive && ignoringErrors(() => showsViolationIn(trace, scope));
  return deadline.unlessCutOff(
    deadline.run(() =>
      runAttributed(`${trace.spec}: a step of a trace`, () => ordered.find(showsViolation)),
    ),
  );
}

const hasSettingsOf = (trace: Trace, { parameters }: Configuration): boolean =>
  Object.entries(trace.parameters).every(([name, value]) => parameters[name] === value);
