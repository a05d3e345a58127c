import { crc32 } from 'node:zlib';

/**
 * Counts what gets a number, in all searches of this thread, and sums up the texts of values that do. A search on disk records the calls in which the
 * count rises.
 */
export const internCounter = { count: 0, sum: 0 };

/** Notes that a value with this text has got a number. */
export function noteInterned(text: string): void {
  internCounter.count++;
  internCounter.sum = crc32(text, internCounter.sum);
}
