import { randomNumbers } from '../../../checker/language/values/random-numbers.ts';

/** A condition on one or two values, such as a state and its world. */
export type Condition<First, Second = unknown> = (first: First, second: Second) => boolean;

/** Random choices, the same for the same seed. A model draws all of its choices before it runs, so that it is pure. */
export interface RandomSource {
  /** An integer from 0 to `limit - 1`. */
  below(limit: number): number;
  oneIn(count: number): boolean;
  pick<const Choice>(...choices: readonly Choice[]): Choice;
}

export function createRandomSource(seed: number): RandomSource {
  const below = randomNumbers(Math.imul(seed + 1, 0x9e3779b1));
  return {
    below,
    oneIn: (count) => below(count) === 0,
    pick: (...choices) => choices[below(choices.length)]!,
  };
}

export const times = <Item>(count: number, draw: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => draw(index));

/** A conjunction of `count` conditions. It short-circuits, so the parts of the state that it has read grow during a search. */
export function allOf<First, Second>(
  count: number,
  draw: () => Condition<First, Second>,
): Condition<First, Second> {
  const conditions = times(count, draw);
  return (first, second) => conditions.every((condition) => condition(first, second));
}

export const not =
  <First, Second>(condition: Condition<First, Second>): Condition<First, Second> =>
  (first, second) =>
    !condition(first, second);

/** Names some functions `act0`, `act1` and so on. */
export const asActions = <Action>(actions: readonly Action[]): Record<string, Action> =>
  Object.fromEntries(actions.map((action, index) => [`act${index}`, action]));
