/** Chooses the sizes to try. There is time for only a few dozen trials, so they begin at small sizes. */

import { type Change, type Dimension, half } from './changes.ts';
import { behaviourOf, isFinished, type Trial } from './trials.ts';

/** The value of each dimension. */
type Size = readonly number[];

/** A size whose trial has finished or found a violation. */
interface Candidate {
  readonly size: Size;
  readonly trial: Trial;
  readonly isGoal: boolean;
}

interface Runner {
  isValid(changes: readonly Change[]): boolean;
  run(changes: readonly Change[]): Promise<Trial | undefined>;
  /** Whether a trial makes it needless to climb from another start. */
  isGoal(trial: Trial): boolean;
}

/** The value to which a dimension is lowered before a climb. */
type Start = (dimension: Dimension) => number;

const least: Start = ({ least }) => least;
const halved: Start = ({ current, isFault }) => (isFault ? 1 : half(current));

/** A remedy must keep every kind of fault. The smaller start comes first, because if it does not finish, it spares all larger trials. */
export const WITH_FAULTS = [least, halved];

/** Most bugs need only one kind of fault, so these climbs add them one at a time. */
export const WITHOUT_FAULTS = [halved, least, () => 1].map(
  (start): Start =>
    (dimension) =>
      dimension.isFault ? 0 : start(dimension),
);

/**
 * Shrinks all dimensions, and then raises them again by hill climbing, towards the most behaviour. Shrinking may break a design, as a short
 * timeout does. The climb then tries all values of each dimension alone, and otherwise continues in the direction of longer counterexamples.
 * @returns whether a trial has reached the goal
 */
export async function climb(
  dimensions: readonly Dimension[],
  starts: readonly Start[],
  runner: Runner,
): Promise<boolean> {
  const isValid = (size: Size) => runner.isValid(changesAt(dimensions, size));
  const unfinished: Size[] = [];
  const bestOf = async (sizes: readonly Size[]) => {
    const ended: Candidate[] = [];
    for (const size of sizes) {
      if (unfinished.some((other) => other.every((value, at) => value <= size[at]!))) continue;
      const trial = await runner.run(changesAt(dimensions, size));
      if (trial === undefined) continue;
      if (trial.violation || isFinished(trial))
        ended.push({ size, trial, isGoal: runner.isGoal(trial) });
      else unfinished.push(size);
    }
    return ended.sort(byPromise)[0];
  };
  for (const start of starts) {
    let hasGoal = false;
    for (let best = await bestOf([shrink(dimensions, start, isValid)]); best; ) {
      const larger = largerSizes(dimensions, best.size);
      hasGoal ||= best.isGoal;
      best = await bestOf(
        larger.map((sizes) => sizes.find(isValid)).filter((size) => size !== undefined),
      );
      if (hasGoal || best?.isGoal) continue;
      const distant = await bestOf(larger.flat());
      if (distant?.isGoal) best = distant;
    }
    if (hasGoal) return true;
  }
  return false;
}

function byPromise(a: Candidate, b: Candidate): number {
  const score = ({ violation, result }: Trial) => violation?.steps ?? behaviourOf(result).length;
  return (
    Number(b.isGoal) - Number(a.isGoal) ||
    Number(isFinished(b.trial)) - Number(isFinished(a.trial)) ||
    score(b.trial) - score(a.trial)
  );
}

/** Lowers each dimension to its limit, or as close to it as the spec allows. */
function shrink(
  dimensions: readonly Dimension[],
  limitOf: Start,
  isValid: (size: Size) => boolean,
): Size {
  const choices = dimensions.map((one) => [
    ...one.lower.filter((value) => value >= limitOf(one)),
    one.current,
  ]);
  const target = choices.map(([lowest]) => lowest!);
  if (isValid(target)) return target;
  // A cluster and its quorum may have to shrink in turns.
  const lower = (from: Size): Size => {
    const to = choices.reduce<Size>(
      (size, values, at) => values.map((value) => size.with(at, value)).find(isValid) ?? size,
      from,
    );
    return to.some((value, at) => value < from[at]!) ? lower(to) : to;
  };
  return lower(dimensions.map(({ current }) => current));
}

/** For each dimension, the sizes in which only it is larger, in ascending order. The lowest dimensions come first. */
const largerSizes = (dimensions: readonly Dimension[], size: Size): readonly (readonly Size[])[] =>
  [...dimensions.entries()]
    .sort(([a], [b]) => size[a]! - size[b]!)
    .map(([at, { lower, current }]) =>
      [...lower, current].filter((value) => value > size[at]!).map((value) => size.with(at, value)),
    );

const changesAt = (dimensions: readonly Dimension[], size: Size) =>
  dimensions.flatMap((one, at) => (size[at] === one.current ? [] : one.changesFor(size[at]!)));
