/** Relates the reads of a state-machine model's steps to the writes of other actors, so that a trace can show a stale read. */

import { addTo, groupBy } from '../../language/collections.ts';
import { formatAbbreviated } from '../../language/values/abbreviate.ts';
import { areEqualJson, type Json } from '../../language/values/canonical.ts';
import { joinNames } from '../../language/values/format.ts';
import { decodeJson } from '../../language/values/json.ts';
import type { StateJson } from '../../search/semantics/transition.ts';
import {
  type Actors,
  actorIn,
  actorName,
  entriesByName,
} from '../../search/trace/annotations/actors.ts';
import type { StatePath, Trace } from '../../search/trace/trace.ts';

/** A part of the state that a step reads, and that another actor changes at some point of the trace. */
export interface SharedRead {
  readonly part: StatePath;
  /** The value of the whole field before the step; undefined if the state lacks it. */
  readonly json: Json | undefined;
  /** Whether the step changes the part too. */
  readonly isWritten: boolean;
  /** The step that has last changed the part. */
  readonly since: number | undefined;
  /** The step that next changes what was read of it, if that is another actor's and the reader continues afterwards: the read is then stale. */
  readonly until: number | undefined;
}

/**
 * The shared reads of each step. A step without an actor may belong to any of them, so it makes no read stale. If one of its own reads may be
 * stale, none is marked, because the marks would point away from it.
 */
export function sharedReadsOf(trace: Trace, actors: Actors): readonly (readonly SharedRead[])[] {
  const lanes = trace.steps.map(({ transition }) => actorIn(transition, actors));
  const all = possiblyStaleReads(trace, lanes);
  const isUncertain = all.some(
    (reads, index) =>
      lanes[index] === undefined && reads.some((read) => isShown(read) && read.until),
  );
  const isStale = ({ until }: SharedRead) =>
    !isUncertain && until && lanes[until - 1] !== undefined;
  return all.map((reads) =>
    reads.map((read) => (isStale(read) ? read : { ...read, until: undefined })),
  );
}

/** The shared reads of each step, if a step without an actor is taken by one of its own, which continues to the end of the trace. */
function possiblyStaleReads(
  trace: Trace,
  actors: readonly (string | undefined)[],
): readonly (readonly SharedRead[])[] {
  const { initial, steps } = trace;
  if (!steps.some(({ inputs }) => inputs)) return steps.map(() => []);
  const lanes = actors.map((actor, index) => actor ?? index);
  const lastSteps = new Map(actors.map((actor, index) => [actor, index + 1])).set(
    undefined,
    steps.length,
  );
  const states: StateJson[] = [initial];
  const writes = new Map<string, number[]>();
  for (const [index, { changed, rewritten = [] }] of steps.entries()) {
    for (const part of [
      ...changedParts(states[index]!, changed),
      ...rewritten.map((field) => [field]),
    ])
      addTo(writes, JSON.stringify(part), index + 1);
    states.push({ ...states[index], ...changed });
  }
  return steps.map(({ inputs = [], outdatedBy = [] }, index) => {
    const isOthers = (step: number) => lanes[step - 1] !== lanes[index];
    return inputs.flatMap((part, position) => {
      const all = writes.get(JSON.stringify(part)) ?? [];
      if (!all.some(isOthers)) return [];
      const [isWritten, since] = [all.includes(index + 1), all.findLast((step) => step <= index)];
      const next = outdatedBy[position] || Infinity;
      const until = isOthers(next) && next < lastSteps.get(actors[index])! ? next : undefined;
      return {
        part,
        json: states[index]![part[0]],
        isWritten,
        since,
        until,
      };
    });
  });
}

/** The fields that a step changes, and their entries that it changes. */
const changedParts = (before: StateJson, changed: StateJson): readonly StatePath[] =>
  Object.entries(changed).flatMap(([field, after]) => {
    const [old, now] = [entriesOf(before[field] ?? null), entriesOf(after)];
    const keys = [...new Set([...old.keys(), ...now.keys()])];
    const changedKeys = keys.filter((key) => !areEqualJson(old.get(key), now.get(key)));
    return [[field], ...changedKeys.map((key): StatePath => [field, key])];
  });

/** The entries of a value by name. Each member of a set is `present`. */
function entriesOf(json: Json): ReadonlyMap<string, Json> {
  const shape = decodeJson(json);
  return shape.kind === 'set'
    ? new Map(shape.items.map((item) => [actorName(item), 'present']))
    : entriesByName(json);
}

/** A read of a part that the step also changes needs no words, because the change shows the old value. */
export const isShown = ({ isWritten }: SharedRead): boolean => !isWritten;

/** The width of a value that was read, in characters. Several entries that need more than twice as much are only named. */
const VALUE_WIDTH = 40;

/** Describes the reads of a step: `total is 0 (stale after step 15)`, `log[1] is absent`. */
export const describeReads = (reads: readonly SharedRead[]): readonly string[] =>
  [...groupBy(reads.filter(isShown), ({ part }) => part[0])].flatMap(([field, all]) => {
    const whole = all.find(({ part }) => part.length === 1);
    const lines = (whole ? [whole] : all).map(describeRead);
    const isBrief = lines.length === 1 || lines.join().length <= 2 * VALUE_WIDTH;
    if (isBrief || all.some(({ until }) => until !== undefined)) return lines;
    return `reads ${joinNames(all.map(({ part }) => part[1] ?? ''))} in ${field}`;
  });

function describeRead({ part: [field, key], json, until }: SharedRead): string {
  const value = key === undefined ? json : entriesOf(json ?? null).get(key);
  const entry = decodeJson(json ?? null).kind === 'record' ? `${field}.${key}` : `${field}[${key}]`;
  const name = key === undefined ? field : entry;
  const text = value === undefined ? 'absent' : formatAbbreviated(value, VALUE_WIDTH);
  return `${name} is ${text}${until === undefined ? '' : ` (stale after step ${until})`}`;
}
