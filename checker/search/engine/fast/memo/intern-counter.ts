import { crc32 } from 'node:zlib';

/** Counts everything that this thread interns, and keeps a checksum of the canonical keys. A disk search logs the calls that raise the count. */
export const internCounter = { count: 0, sum: 0 };

/** Records that a value with this key has been interned. */
export function noteInterned(key: string): void {
  internCounter.count++;
  internCounter.sum = crc32(key, internCounter.sum);
}
