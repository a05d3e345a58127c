import type { Copier } from '../../../../language/values/twins.ts';

let copier: Copier | undefined;

/**
 * Copies the inputs of a function of the model while it is run again to test its purity. Undefined in the first run, whose answer is used: there
 * the function gets the values themselves, in objects that record what it reads.
 */
export const currentCopier = (): Copier | undefined => copier;

let isSpeculationAllowed = false;

/** Whether the running function's callbacks may be called on members that a set lacks: see `allowsSpeculation`. */
export const canSpeculate = (): boolean => isSpeculationAllowed;

/** Sets `canSpeculate` for the function that runs next. */
export function allowSpeculation(isAllowed: boolean): void {
  isSpeculationAllowed = isAllowed;
}

let isImage = false;

/** Whether a function runs on the image of an input. */
export const isOnImage = (): boolean => isImage;

/**
 * Runs a function of a model on the image of an input, made by renaming or shifts, whose answer must be that of the input, changed in the same
 * way. So this is a test of purity itself.
 */
export function onImage<Result>(run: () => Result): Result {
  const outer = isImage;
  isImage = true;
  try {
    return run();
  } finally {
    isImage = outer;
  }
}

/** Runs a function of a model on copies of its inputs. */
export function withCopier<Result>(another: Copier | undefined, run: () => Result): Result {
  const outer = copier;
  copier = another;
  try {
    return run();
  } finally {
    copier = outer;
  }
}
