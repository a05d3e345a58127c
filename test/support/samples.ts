/**
 * The inputs of random tests. By default they are the same in each run, so that a failure is due to the change at hand. With HOLDS_SEED,
 * which `.ci/run nightly` sets, a test draws a larger sample from that seed.
 */
import fc from 'fast-check';

const { HOLDS_SEED } = process.env;

export const hasNewSeed = HOLDS_SEED !== undefined;

/** The seed of fast-check, and of the generators that do not use it. */
export const SEED = Number(HOLDS_SEED ?? 1);

/** The number of random inputs to try: all with a new seed, and otherwise the first eighth. */
export const runs = (all: number): number => Math.ceil(hasNewSeed ? all : all / 8);

/**
 * Options for a slow comparison. It ends shortly before the time limit of its test, so that a failure that is still shrinking is reported
 * with its smallest input so far. If inputs are left at that time, the test fails: a slow machine must not pass by comparing fewer models.
 */
export const ALL_INPUTS = { interruptAfterTimeLimit: 280_000, markInterruptAsFailure: true };

/** An input that shows a fault. A failure of fast-check prints its `seed`, and `draw` is the first number of its `path`. */
export interface ChosenDraw {
  readonly seed: number;
  readonly draw: number;
}

/**
 * Checks a property on one chosen input. A change to the generator changes what a draw stands for, so then put the fault back, and choose
 * again. It fails if `fc.pre` rejects the input.
 */
export async function assertDraw<Inputs>(
  property: fc.IRawProperty<Inputs>,
  { seed, draw }: ChosenDraw,
): Promise<void> {
  await fc.assert(property, { seed, path: `${draw}`, numRuns: 1, maxSkipsPerRun: 0 });
}
