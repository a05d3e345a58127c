/** Decodes the JSON of a process in a trace (see `StateJson`). */

import type { Json } from '../../language/values/canonical.ts';
import { isJsonObject, type JsonObject } from '../../language/values/json.ts';

/** The statuses of a process other than up. */
const STATUSES: readonly string[] = ['down', 'paused', 'byzantine'];

/** A process's state in a trace. */
export interface ProcessJson {
  /** Undefined if it is up. */
  readonly status: string | undefined;
  readonly local: Json;
  /** The running timers, with the ticks until they are due. */
  readonly timers: JsonObject;
  /** By how many ticks its clock is ahead of true time. */
  readonly skew: Json;
  /** The value of its clock; null if its role cannot read the clock. */
  readonly clock: Json;
}

/** Reads a process's state from a trace. */
export function decodeProcess(json: Json = null): ProcessJson {
  const status = STATUSES.find((name) => isJsonObject(json) && `#${name}` in json);
  const inner = status !== undefined && isJsonObject(json) ? (json[`#${status}`] ?? null) : json;
  if (!isJsonObject(inner) || inner['#timed'] === undefined)
    return { status, local: inner, timers: {}, skew: 0, clock: null };
  const { '#timed': local, timers = {}, ahead: skew = 0, clock = null } = inner;
  return { status, local, timers: isJsonObject(timers) ? timers : {}, skew, clock };
}
