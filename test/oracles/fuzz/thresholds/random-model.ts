/**
 * Random state machines with thresholds and windows on two clocks, and their naive graphs. Nothing here uses the checker.
 *
 * Each clock advances freely, and a rule can only set a mark to its clock. So an execution of the model whose thresholds are counted in
 * ticks is also one of the model that counts them in any larger unit, if each tick is repeated that often. It stays weakly fair, and has the
 * same phases. A violation of the small model therefore proves one of the large model, which no search could reach.
 */

import type { Graph } from '../old-numbers/naive-graph.ts';
import { KINDS, type Question, type Random } from '../old-numbers/random-model.ts';

/** The clock of each family, followed by its marks. */
export type Numbers<Item> = readonly (readonly Item[])[];

export const SIZES = [3, 2];

/** Compares the distance from the number `from` up to the number `to` with `units` of the family's unit. */
export interface Comparison {
  readonly family: number;
  readonly from: number;
  readonly to: number;
  readonly test: '<' | '===' | '>';
  readonly units: number;
}

export interface Rule {
  readonly from: number;
  readonly to: number;
  readonly guard: readonly Comparison[];
  /** The mark that it sets to its clock. */
  readonly sets: { readonly family: number; readonly mark: number } | undefined;
}

export interface Model {
  readonly rules: readonly Rule[];
  /** A trigger may also ask for this. */
  readonly triggerGuard: readonly Comparison[];
  /** For each family, the ticks in a unit, as Holds gets the model. */
  readonly units: readonly number[];
  readonly spelling: 'plus' | 'chain of plus' | 'next' | 'subtraction';
  readonly spreads: readonly number[];
}

const PHASES = 3;
const MAX_UNITS = 3;

const times = <Item>(length: number, make: (index: number) => Item): readonly Item[] =>
  Array.from({ length }, (_, index) => make(index));

const pick = <const Items extends readonly unknown[]>(
  random: Random,
  ...items: Items
): Items[number] => items[random(items.length)];

/** Among them are five seconds, an hour and a day in milliseconds, and an hour in nanoseconds. */
const UNITS = [5, 8, 13, 40, 100, 5000, 3_600_000, 86_400_000, 2 ** 38, 3.6e12, 2 ** 48];

export function randomModel(random: Random): Model {
  const hasThresholds = random(4) > 0;
  const spelling = pick(random, 'plus', 'plus', 'chain of plus', 'next', 'subtraction');
  const unit = () => UNITS[random(spelling === 'next' ? 4 : UNITS.length)]!;
  const units = SIZES.map(() => (hasThresholds ? unit() : 1));
  const guard = () => withinPromise(randomGuard(random), spelling, units);
  const rule = (from: number, isGuarded: boolean): Rule => {
    const family = pick(random, 0, 0, 1);
    return {
      from,
      to: (from + 1 + random(PHASES - 1)) % PHASES,
      guard: isGuarded ? guard() : [],
      sets: random(2) === 0 ? { family, mark: 1 + random(SIZES[family]! - 1) } : undefined,
    };
  };
  return {
    rules: [
      ...times(PHASES, (from) => rule(from, from > 0 && random(4) === 0)),
      ...times(1 + random(2), () => rule(random(PHASES), true)),
    ],
    triggerGuard: random(3) === 0 ? guard() : [],
    units,
    spelling,
    spreads: [pick(random, 2, 3, 4), pick(random, 1, 2, 3)],
  };
}

function randomGuard(random: Random): readonly Comparison[] {
  const comparison = (): Comparison => {
    const [family, from, to] = pick(random, [0, 1, 0], [0, 2, 0], [0, 1, 2], [1, 1, 0], [1, 1, 0]);
    const test = pick(random, '>', '>', '===', '<');
    return { family, from, to, test, units: 1 + random(MAX_UNITS) };
  };
  const window = (one: Comparison): readonly Comparison[] => [
    { ...one, test: '>', units: 1 },
    { ...one, test: '<', units: 3 },
  ];
  return times(1 + random(2), comparison).flatMap((one) => (random(4) === 0 ? window(one) : one));
}

/** Holds cannot see the constants of a subtraction. It promises to notice thresholds, and a window on one gap up to a width of 128. */
function withinPromise(
  guard: readonly Comparison[],
  spelling: Model['spelling'],
  units: readonly number[],
): readonly Comparison[] {
  if (spelling !== 'subtraction') return guard;
  const [first] = guard;
  return first && units[first.family]! * MAX_UNITS <= 128
    ? [first]
    : guard.map((one) => ({ ...one, test: '>' }));
}

/** The index into the truth tables of a question. */
export const codeOf = (phase: number, meetsTriggerGuard: boolean): number =>
  2 * phase + Number(meetsTriggerGuard);

export function randomQuestion(random: Random, { rules }: Model): Question {
  const [triggering, avoided] = [random(PHASES), random(PHASES)];
  const kind = pick(random, ...KINDS, 'leadsTo');
  const isGoal = (phase: number) =>
    kind === 'eventuallyAlways' ? phase !== avoided : phase === avoided;
  return {
    kind,
    trigger: times(2 * PHASES, (code) => code === codeOf(triggering, true)),
    goal: times(2 * PHASES, (code) => isGoal(code >> 1)),
    fairness: Object.fromEntries(
      rules.map((_, index) => [`rule${index}`, index < PHASES || random(2) ? 'weak' : undefined]),
    ),
    isAlmostSure: false,
  };
}

interface State {
  readonly phase: number;
  readonly numbers: Numbers<number>;
}

/** Gaps never shrink, and no guard tells apart those above `MAX_UNITS`. */
function capped(numbers: readonly number[]): readonly number[] {
  const sorted = [...new Set(numbers)].sort((a, b) => a - b);
  const images = [0];
  for (const [index, number] of sorted.slice(1).entries())
    images.push(images[index]! + Math.min(number - sorted[index]!, MAX_UNITS + 1));
  return numbers.map((number) => images[sorted.indexOf(number)]!);
}

/** @param unit 1, or Infinity for thresholds that are never reached */
export function graphOf({ rules, triggerGuard }: Model, unit: number): Graph {
  const meets = (guard: readonly Comparison[], { numbers }: State) =>
    guard.every(({ family, from, to, test, units }) => {
      const excess = numbers[family]![to]! - numbers[family]![from]! - units * unit;
      return { '<': excess < 0, '===': excess === 0, '>': excess > 0 }[test];
    });
  const states: State[] = [];
  const ids = new Map<string, number>();
  const idOf = ({ phase, numbers }: State): number => {
    const state = { phase, numbers: numbers.map(capped) };
    const key = JSON.stringify(state);
    if (!ids.has(key)) ids.set(key, states.push(state) - 1);
    return ids.get(key)!;
  };
  const edge = (cause: string, target: State) => ({
    cause,
    subject: 0,
    targets: [idOf(target)],
    isSure: true,
  });
  idOf({ phase: 0, numbers: SIZES.map((size) => times(size, () => 0)) });
  const graph: Graph[number][] = [];
  for (const state of states) {
    const { phase, numbers } = state;
    const withNumber = (family: number, index: number, ahead: number) =>
      numbers.with(family, numbers[family]!.with(index, numbers[family]![0]! + ahead));
    const ticks = SIZES.map((_, family) =>
      edge(`tick${family}`, { phase, numbers: withNumber(family, 0, 1) }),
    );
    const steps = rules.flatMap(({ from, to, guard, sets }, index) => {
      if (from !== phase || !meets(guard, state)) return [];
      const after = sets ? withNumber(sets.family, sets.mark, 0) : numbers;
      return edge(`rule${index}`, { phase: to, numbers: after });
    });
    graph.push({ code: codeOf(phase, meets(triggerGuard, state)), edges: [...ticks, ...steps] });
  }
  return graph;
}
