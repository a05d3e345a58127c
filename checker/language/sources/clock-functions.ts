/**
 * Patches `Date`, `Temporal`, `performance` and the clocks of `process`, so that the code under test reads a virtual clock and a check is
 * deterministic.
 */

import { node } from './node-globals.ts';
import { isReplaced, REPLACED } from './patch.ts';
import {
  currentSources,
  replaceIn,
  replaceProperty,
  STARTUP,
  type VirtualSources,
  wrapMethod,
} from './sources.ts';
import { replaceTemporalNow } from './temporal.ts';

const uptime = (sources: VirtualSources): number => sources.uptime();

/** `hrtime` reads the monotonic clock of the machine, which all processes share. */
const machineTime = (sources: VirtualSources): number => STARTUP + sources.elapsed();

function hrtime(sources: VirtualSources, previous: unknown): readonly [number, number] {
  const [seconds, nanoseconds] = Array.isArray(previous) ? previous : [0, 0];
  const elapsed = machineTime(sources) * 1e6 - (seconds * 1e9 + nanoseconds);
  const wholeSeconds = Math.floor(elapsed / 1e9);
  return [wholeSeconds, elapsed - wholeSeconds * 1e9];
}

/** Makes the functions that read a clock use the virtual clock of the running code. */
export function replaceClockFunctions(): void {
  replaceIn(Date, { now: (sources) => sources.now() });
  replaceIn(performance, { now: uptime });
  replaceTemporalNow();
  if (node === undefined) return;
  const { process } = node;
  replaceIn(process.hrtime, { bigint: (sources) => BigInt(machineTime(sources)) * 1_000_000n });
  replaceIn(process, { hrtime, uptime: (sources) => uptime(sources) / 1000 });
}

/** Marks and measures would read the real clock if they were called without a time. */
function replaceUserTiming(): void {
  wrapMethod(performance, 'mark', (sources, { args: [name, options], original }) =>
    original(name, { startTime: uptime(sources), ...Object(options) }),
  );
  wrapMethod(performance, 'measure', (sources, { args: [name, start, end], original }) => {
    const options = typeof start === 'object' ? { ...start } : { start: start ?? 0, end };
    const hasEnd = Reflect.get(options, 'end') !== undefined || 'duration' in options;
    return original(name, hasEnd ? options : { ...options, end: uptime(sources) });
  });
}

/** A date format that is called without a date would read the real clock. */
function replaceDateFormats(): void {
  const { prototype } = Intl.DateTimeFormat;
  wrapMethod(prototype, 'formatToParts', (sources, { args: [date], original }) =>
    original(date ?? sources.now()),
  );
  const { get: real } = Reflect.getOwnPropertyDescriptor(prototype, 'format') ?? {};
  if (real === undefined || isReplaced(real)) return;
  function get(this: Intl.DateTimeFormat) {
    const format: unknown = real?.call(this);
    if (typeof format !== 'function') return format;
    return (date?: unknown) => format(date === undefined ? currentSources()?.now() : date);
  }
  Reflect.defineProperty(prototype, 'format', { get: Object.assign(get, { [REPLACED]: true }) });
}

/** Does the same for `new Date()` and the other clock readers, of which modules keep no references. */
export function replaceClockObjects(): void {
  replaceProperty(performance, 'timeOrigin', (sources) => sources.timeOrigin());
  replaceUserTiming();
  replaceDateFormats();
  if (isReplaced(Date)) return;
  globalThis.Date = new Proxy(Date, {
    apply(target) {
      const now = currentSources()?.now();
      return now === undefined ? target() : String(new target(now));
    },
    construct(target, args, subclass) {
      const now = args.length === 0 ? currentSources()?.now() : undefined;
      return Reflect.construct(target, now === undefined ? args : [now], subclass);
    },
    has: (target, name) => name === REPLACED || name in target,
  });
}
