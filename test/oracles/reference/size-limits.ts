import { type SizeLimits, sizeLimits } from '../../../checker/search/fast-engine/size-limits.ts';

/** Runs searches with other size limits in the fast engine. No other search may run in this thread meanwhile. */
export async function withSizeLimits<Result>(
  limits: Partial<SizeLimits>,
  run: () => Promise<Result>,
): Promise<Result> {
  const before = { ...sizeLimits };
  Object.assign(sizeLimits, limits);
  try {
    return await run();
  } finally {
    Object.assign(sizeLimits, before);
  }
}
