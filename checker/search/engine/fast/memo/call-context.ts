/**
 * Global flags that say in which mode the engine is calling a model function: for real, on clones to test its purity, or on a permuted or
 * shifted state (an image) to test a reduction. The proxies through which the function reads its state consult them.
 */

import type { Cloner } from '../../../../language/values/clones.ts';

let copier: Cloner | undefined;

/** Clones the inputs of a model function during a purity test. Undefined during the real call, which gets read-tracking proxies. */
export const currentCopier = (): Cloner | undefined => copier;

let isSpeculationAllowed = false;

/** Whether the running function's callbacks may be called speculatively, on members that a set lacks: see `allowsSpeculation`. */
export const canSpeculate = (): boolean => isSpeculationAllowed;

export function allowSpeculation(isAllowed: boolean): void {
  isSpeculationAllowed = isAllowed;
}

let isImage = false;

export const isOnImage = (): boolean => isImage;

/** Runs a model function on a transformed input. The caller compares the result with the original one, so no purity test is needed. */
export function runOnImage<Result>(run: () => Result): Result {
  const outer = isImage;
  isImage = true;
  try {
    return run();
  } finally {
    isImage = outer;
  }
}

let isGuarded = true;

export const areGuardsOn = (): boolean => isGuarded;

/** Runs work without testing purity or equivariance. Nothing may be concluded from it until the reference semantics have confirmed it. */
export function withoutGuards<Result>(work: () => Result): Result {
  const outer = isGuarded;
  isGuarded = false;
  try {
    return work();
  } finally {
    isGuarded = outer;
  }
}

export function withCopier<Result>(next: Cloner | undefined, run: () => Result): Result {
  const outer = copier;
  copier = next;
  try {
    return run();
  } finally {
    copier = outer;
  }
}
