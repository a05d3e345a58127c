/** `Temporal.Now` on the virtual clock. Node.js has `Temporal` from version 26 on, and a draft of it with `--harmony-temporal`. */

import type { GlobalReplacement } from './patch.ts';
import { replaceIn, type VirtualSources } from './sources.ts';

interface ZonedDateTime extends Record<`toPlain${'DateTime' | 'Date' | 'Time'}`, () => unknown> {
  withCalendar(calendar: unknown): ZonedDateTime;
}

declare const Temporal: {
  readonly Now: { timeZoneId?(): unknown; timeZone?(): unknown };
  readonly Instant: {
    fromEpochMilliseconds(time: number): { toZonedDateTimeISO(zone: unknown): ZonedDateTime };
  };
};

/** An empty object without `Temporal`. */
export const temporalNow = (): object => (typeof Temporal === 'undefined' ? {} : Temporal.Now);

const instant = (sources: VirtualSources) => Temporal.Instant.fromEpochMilliseconds(sources.now());

const zoned = (
  sources: VirtualSources,
  zone: unknown = Temporal.Now.timeZoneId?.() ?? Temporal.Now.timeZone?.(),
) => instant(sources).toZonedDateTimeISO(zone);

/** Every function of `Temporal.Now` that reads the clock. */
export const TEMPORAL_CLOCKS: Readonly<Record<string, GlobalReplacement<VirtualSources>>> = {
  instant,
  zonedDateTimeISO: zoned,
  plainDateTimeISO: (sources, zone) => zoned(sources, zone).toPlainDateTime(),
  plainDateISO: (sources, zone) => zoned(sources, zone).toPlainDate(),
  plainTimeISO: (sources, zone) => zoned(sources, zone).toPlainTime(),
  // Only the draft has these.
  zonedDateTime: (sources, id, zone) => zoned(sources, zone).withCalendar(id),
  plainDateTime: (sources, id, zone) => zoned(sources, zone).withCalendar(id).toPlainDateTime(),
  plainDate: (sources, id, zone) => zoned(sources, zone).withCalendar(id).toPlainDate(),
};

export function replaceTemporalNow(): void {
  const now = temporalNow();
  for (const [name, read] of Object.entries(TEMPORAL_CLOCKS))
    if (name in now) replaceIn(now, { [name]: read });
}
