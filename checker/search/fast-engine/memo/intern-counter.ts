import { crc32 } from 'node:zlib';

/**
 * Counts the values that this thread has interned (given an id), and keeps a checksum of their canonical keys. A disk search logs the calls
 * that raise the count, so that it can assign the same ids when it resumes.
 */
export const internCounter = { count: 0, sum: 0 };

/** Records that a value with this key has been interned. */
export function recordInterned(key: string): void {
  internCounter.count++;
  internCounter.sum = crc32(key, internCounter.sum);
}

/** Like `recordInterned`, for a value that has a hash in place of a key. */
export function recordInternedHash(hash: number): void {
  internCounter.count++;
  internCounter.sum = (Math.imul(internCounter.sum, 31) + hash) >>> 0;
}
