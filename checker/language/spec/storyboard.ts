/** Storyboards: a spec's description of the key frames that summarise a long trace at the top of its diagram. */

import { plainCopyOf } from '../model/mutable/plain-data.ts';
import type { Subject } from '../model/subject.ts';
import type { About, EachStep, Predicate, StatePredicate } from '../property/property.ts';
import { a, validateArguments } from '../validators.ts';
import { formatModelValue } from '../values/format.ts';

/** The important steps of a trace, and how processes are displayed at each of them. */
export interface StoryboardDefinition<S extends Subject> {
  /**
   * The events that get a frame, by name. The name of an event of one process is a predicate: `'becomes leader': each('server', …)`. The
   * frame shows the state in which the predicate becomes true, or the step for `eachStep`.
   */
  readonly milestones: { readonly [name: string]: StatePredicate<S> | EachStep<S> };
  /**
   * The displayed parts of each process of a role, by name. A missing role is not shown. A state-machine model has no roles, so each of
   * its functions receives the whole state and fills one row.
   */
  readonly shows: S['world'] extends undefined
    ? { readonly [row: string]: (state: S['view']) => DisplayedParts }
    : {
        readonly [Role in keyof S['locals']]?: (
          local: S['locals'][Role],
          about: About<S['world']>,
        ) => DisplayedParts;
      };
}

/** Parts of a process by name: `true` shows the name itself as a badge; `false`, `null` and `undefined` show nothing. */
interface DisplayedParts {
  readonly [name: string]: unknown;
}

/** A storyboard with the types of its model erased. */
export interface Storyboard {
  readonly milestones: readonly (readonly [name: string, predicate: Predicate])[];
  readonly shows: Readonly<
    Record<string, ((local: unknown, about?: About<unknown>) => DisplayedParts) | undefined>
  >;
}

/**
 * A part of a process as a diagram shows it: a badge, a value, a row of cells with `framed` highlighted ones, or a timer's ticks `left`.
 */
export type StoryboardPart =
  | { readonly badge: string }
  | { readonly name: string; readonly value: string }
  | { readonly name: string; readonly cells: readonly string[]; readonly framed: number }
  | { readonly name: string; readonly left: number };

class Cells {
  readonly cells: readonly string[];
  readonly framed: number;

  constructor(cells: readonly string[], framed: number) {
    this.cells = cells;
    this.framed = framed;
  }
}

class Bar {
  readonly left: number;

  constructor(left: number) {
    this.left = left;
  }
}

/**
 * Shows items as a row of cells in a storyboard.
 * @param items the items, such as the entries of a log
 * @param framed how many of the first items to highlight, such as the committed entries. The default is 0.
 */
export const cells = (items: Iterable<unknown>, framed = 0): Cells => {
  validateArguments('cells', { items: ITERABLE }, { items });
  return new Cells(Array.from(items, formatItem), framed);
};

const ITERABLE = a(
  'an array or another collection',
  (value) => typeof Reflect.get(Object(value), Symbol.iterator) === 'function',
);

/**
 * Shows the remaining ticks of a timer as a bar in a storyboard.
 * @param left the number of ticks. With `undefined`, as for a timer that is not running, nothing is shown.
 */
export const bar = (left: number | undefined): Bar | undefined =>
  left === undefined ? undefined : new Bar(left);

const formatItem = (value: unknown): string =>
  typeof value === 'string' ? value : formatModelValue(plainCopyOf(value));

/** Converts the result of a function in `shows` to the parts of a diagram. */
export const toStoryboardParts = (displayed: DisplayedParts): readonly StoryboardPart[] =>
  Object.entries(displayed).flatMap(([name, value]): readonly StoryboardPart[] => {
    if (value === undefined || value === null || value === false) return [];
    if (value === true) return [{ badge: name }];
    if (value instanceof Cells) return [{ name, cells: value.cells, framed: value.framed }];
    if (value instanceof Bar) return [{ name, left: value.left }];
    return [{ name, value: formatItem(value) }];
  });

/** Erases the types of the model. */
export const storyboardOf = <S extends Subject>({
  milestones,
  shows,
}: StoryboardDefinition<S>): Storyboard => ({
  milestones: Object.entries(milestones).map(([name, predicate]) => [
    name,
    // The predicate is only called with states and steps of its own model.
    (typeof predicate === 'function'
      ? { type: 'state', holds: predicate }
      : predicate) as unknown as Predicate,
  ]),
  shows: shows as unknown as Storyboard['shows'],
});
