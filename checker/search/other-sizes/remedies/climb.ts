/** Chooses the sizes to try. There is time for only a dozen trials, so they begin at the small sizes where most bugs show. */

import { type Change, type Dimension, half } from './changes.ts';
import { behaviourOf, isFinished, type Trial } from './trials.ts';

/** The value of each dimension. */
type Size = readonly number[];

interface Runner {
  isValid(changes: readonly Change[]): boolean;
  run(changes: readonly Change[]): Promise<Trial | undefined>;
}

/**
 * Shrinks all dimensions until a trial ends within its limits, and then raises them again by hill climbing, towards the most behaviour.
 * Shrinking may break a design, as a quorum below a majority does. The climb leaves such sizes in the direction of longer counterexamples.
 * @returns the trials that ended
 */
export async function climb(
  dimensions: readonly Dimension[],
  runner: Runner,
): Promise<readonly Trial[]> {
  const isValid = (size: Size) => runner.isValid(changesAt(dimensions, size));
  const unfinished: Size[] = [];
  const ended: Trial[] = [];
  const bestOf = async (sizes: readonly Size[]) => {
    const candidates = [];
    for (const size of sizes) {
      if (unfinished.some((other) => other.every((value, at) => value <= size[at]!))) continue;
      const trial = await runner.run(changesAt(dimensions, size));
      if (trial === undefined) continue;
      if (trial.violation || isFinished(trial)) candidates.push({ size, trial });
      else unfinished.push(size);
    }
    ended.push(...candidates.map(({ trial }) => trial));
    return candidates.sort((a, b) => byPromise(a.trial, b.trial))[0]?.size;
  };
  const shrunk = (limitOf: (current: number) => number, budget: number) =>
    shrink(dimensions, (one) => (one.isFault ? budget : limitOf(one.current)), isValid);
  // If this trial does not finish, it spares all larger ones.
  await bestOf([shrunk(() => 2, 0)]);
  let best: Size | undefined;
  for (const limitOf of [half, () => 2, () => 1]) {
    // Most bugs need only one kind of fault, so the climb adds them one at a time.
    best = await bestOf([shrunk(limitOf, 0)]);
    await bestOf([shrunk(limitOf, 1)]);
    if (best !== undefined) break;
  }
  while (best !== undefined) best = await bestOf(nextSizes(dimensions, best, isValid));
  return ended;
}

function byPromise(a: Trial, b: Trial): number {
  const score = ({ violation, result }: Trial) => violation?.steps ?? behaviourOf(result).length;
  return Number(isFinished(b)) - Number(isFinished(a)) || score(b) - score(a);
}

/** Lowers each dimension to its limit, or as close to it as the spec allows. */
function shrink(
  dimensions: readonly Dimension[],
  limitOf: (dimension: Dimension) => number,
  isValid: (size: Size) => boolean,
): Size {
  const choices = dimensions.map((one) => [
    ...one.lower.filter((value) => value >= limitOf(one)),
    one.current,
  ]);
  const target = choices.map(([lowest]) => lowest!);
  if (isValid(target)) return target;
  return choices.reduce<Size>(
    (size, values, at) => values.map((value) => size.with(at, value)).find(isValid) ?? size,
    dimensions.map(({ current }) => current),
  );
}

/** The sizes in which one dimension has its next valid value. The lowest dimensions come first. */
const nextSizes = (
  dimensions: readonly Dimension[],
  size: Size,
  isValid: (size: Size) => boolean,
) =>
  [...dimensions.entries()]
    .sort(([a], [b]) => size[a]! - size[b]!)
    .map(([at, { lower, current }]) =>
      [...lower, current]
        .filter((value) => value > size[at]!)
        .map((value) => size.with(at, value))
        .find(isValid),
    )
    .filter((next) => next !== undefined);

const changesAt = (dimensions: readonly Dimension[], size: Size) =>
  dimensions.flatMap((one, at) => (size[at] === one.current ? [] : one.changesFor(size[at]!)));
