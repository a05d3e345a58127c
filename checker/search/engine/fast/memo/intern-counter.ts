import { crc32 } from 'node:zlib';

/**
 * Counts what gets a number, in all searches of this thread, and sums up the texts of values that do. A search on disk records the calls in which the
 * count rises.
 */
export const news = { count: 0, sum: 0 };

/** Notes that a value with this text has got a number. */
export function noteText(text: string): void {
  news.count++;
  news.sum = crc32(text, news.sum);
}
