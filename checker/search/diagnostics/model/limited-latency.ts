/**
 * With a latency or the fault `late`, messages stay in flight while time passes. A limit on their number can then prune a due timer, which stops the clock, or
 * drop the same message in every execution.
 */

import type { Finding } from '../../../language/findings/finding.ts';
import { inFlightBoundIndex } from '../../../language/property/bound.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { hasDelays } from '../../../language/spec/delays.ts';
import { formatLatency } from '../../../language/spec/latency.ts';
import type { CheckResult } from '../../engine/result.ts';
import { meets, type SearchedScopes } from '../detector.ts';

export const findLimitedLatency = ({ configurations, results }: SearchedScopes): Finding[] =>
  results.flatMap((result, index) => limitedLatency(configurations[index]!, result) ?? []);

function limitedLatency(configuration: Configuration, result: CheckResult): Finding | undefined {
  const { spec, scope, environment } = configuration;
  if (!hasDelays(environment) || !meets('a pass', result)) return undefined;
  const effect = effectOfLimit(configuration, result);
  if (effect === undefined) return undefined;
  const place = scope === undefined ? '' : ` in the scope "${scope}"`;
  const delay =
    environment.maxLatency > 0 ? `a latency of ${formatLatency(environment)}` : 'late messages';
  return {
    code: 'latency-limited',
    subject: scope ?? spec,
    seen: `With ${delay}${place}, ${effect}.`,
    why: 'This may hide a violation, because a message can take its full latency only if there is room for all that are sent meanwhile.',
    remedy:
      'Raise the limit until it is never reached. If no limit suffices, as with pauses, also check a scope without them, and accept the warning for this one. See "Limits on messages" in docs/how-to/checking-timeouts.md.',
  };
}

/** A spec cannot have both a capacity and a bound on the messages in flight. */
function effectOfLimit(
  { bounds, environment }: Configuration,
  { limits, hasExceededCapacity }: CheckResult,
): string | undefined {
  if (hasExceededCapacity)
    return `a full channel (capacity: ${environment.capacity}) dropped a message`;
  const bound = limits[inFlightBoundIndex(bounds)];
  return bound?.cut ? `the bound ${bound.name}=${bound.limit} pruned a step` : undefined;
}
