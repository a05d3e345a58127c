/** Describes the timers and the clock of a process. */

import { ownValue } from '../../language/collections.ts';
import type { TickRanges } from '../../language/model/effects.ts';
import type { Json, JsonObject } from '../../language/values/json.ts';
import type { Transition } from '../../search/semantics/transition.ts';
import type { ProcessJson } from '../../search/trace/process-json.ts';

/**
 * Describes the changes of a process's timers: `timer lease: 3 ticks`, `timer lease stops`. For a tick, including one that delays
 * messages (`late`), only timers that become due are listed.
 * @param ranges those of the durations that the step has drawn
 */
export function timerChanges(
  before: ProcessJson,
  after: ProcessJson,
  transition: Transition,
  ranges: TickRanges = {},
): readonly string[] {
  const names = Object.keys({ ...before.timers, ...after.timers });
  const firedTimer = transition.kind === 'timer' ? transition.timer : undefined;
  const isTick = transition.kind === 'tick' || transition.kind === 'late';
  const lines = names.flatMap((name) => {
    // A timer always stops before it is handled, so that needs no line.
    const [old, now] = [name === firedTimer ? undefined : before.timers[name], after.timers[name]];
    if (Object.hasOwn(ranges, name)) return describeTimer(name, now ?? null, ranges);
    if (old === now) return [];
    if (now === undefined) return [`timer ${name} stops`];
    if (now === 0) return [`timer ${name} is due`];
    if (isTick) return [];
    return old === undefined ? describeTimer(name, now, {}) : `timer ${name} ${old} → ${now}`;
  });
  const clock = [
    ...(before.skew === after.skew ? [] : [`clock ahead ${before.skew} → ${after.skew}`]),
    ...(before.clock === after.clock ? [] : [`clock ${before.clock} → ${after.clock}`]),
  ];
  return [...lines, ...clock];
}

/** The running timers: `timer lease: 3 ticks`. */
export const describeTimers = (timers: JsonObject, ranges: TickRanges = {}): readonly string[] =>
  Object.entries(timers).map(([name, ticks]) => describeTimer(name, ticks, ranges));

/** A timer with the range of its duration, if that is random: `timer backoff: 1 tick, drawn from 1 to 3`. */
function describeTimer(name: string, ticks: Json, ranges: TickRanges): string {
  const range = ownValue(ranges, name);
  if (range === undefined) return `timer ${name}: ${formatTicks(ticks)}`;
  return `timer ${name}${ticks === 0 ? ' is due' : ''}: ${formatTicks(ticks)}, drawn from ${range.join(' to ')}`;
}

const formatTicks = (count: Json): string => `${count} ${count === 1 ? 'tick' : 'ticks'}`;
