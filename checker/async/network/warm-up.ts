/**
 * Finds what the nodes do only in the first execution, which is not checked. They share their modules between executions, so a set of
 * handled requests there would make every later execution skip its work.
 */

import { addCount } from '../../language/collections.ts';
import type { Finding } from '../../language/findings/finding.ts';
import { changedSlots } from '../../search/semantics/abstract-step.ts';
import type { StateJson } from '../../search/semantics/transition.ts';
import type { Journal } from './trace/journal.ts';

/** A write or a change of a field. It has no value, because a package may number its ids across executions. */
export interface Effect {
  /** The name of a node or a fake. */
  readonly subject: string;
  readonly text: string;
}

export function effectsOf({ lines, entries }: Journal): readonly Effect[] {
  const states = lines.flatMap(({ state }) => (state ? [state] : []));
  const changes = states.flatMap((state, index) => changesBetween(states[index - 1] ?? {}, state));
  const writes = lines
    .flatMap((_, index) => entries.get(index)?.sent ?? [])
    .map(({ from, to }) => ({ subject: from, text: `${from} sent something to ${to}` }));
  return [...changes, ...writes];
}

const changesBetween = (before: StateJson, after: StateJson): readonly Effect[] =>
  Object.keys(after).flatMap((subject) =>
    Object.keys(changedSlots(Object(before[subject]), Object(after[subject]))).map((field) => ({
      subject,
      text: `${subject}.${field} changed`,
    })),
  );

/** Compares the first execution with a second one that follows the same schedule. */
export function skippedEffects(
  cold: readonly Effect[],
  warm: readonly Effect[],
): readonly Finding[] {
  const repeated = new Map<string, number>();
  for (const { text } of warm) addCount(repeated, text);
  const seen = new Map<string, number>();
  const skipped = cold.find(({ text }) => addCount(seen, text) > (repeated.get(text) ?? 0));
  if (skipped === undefined) return [];
  return [
    {
      code: 'cache-outlives-execution',
      subject: skipped.subject,
      seen: `In a first, unchecked execution, ${skipped.text} more often than in the next.`,
      why: 'A variable of a module outlives an execution. So the code that fills it was not checked, and the verdict may be wrong.',
      remedy:
        'Create or clear it in the function of its task, or load its module there with freshModules. If it only caches data that never changes, accept this warning.',
    },
  ];
}
