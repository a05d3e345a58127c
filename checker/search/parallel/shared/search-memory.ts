import { LimitReached } from '../../../language/errors.ts';
import { isOutOfMemory } from '../../engine/run-within.ts';
import { ancestryMemory } from './ancestry.ts';
import { schedulerMemory } from './scheduler.ts';
import { signatureRanksMemory } from './signature-ranks.ts';
import { visitedSetMemory } from './visited-set.ts';

/** Node.js 20 limits a growable buffer to 4 GB, and each shard of the visited set is one. */
const MAX_MEGABYTES = 250_000;

/**
 * All that the threads of a search share. It can be sent to them, and reserves about 1.5 times the memory limit in address space: a state
 * takes less space in the ancestry than in the visited set.
 */
export function searchMemory(threads: number, properties: number, megabytes = MAX_MEGABYTES) {
  const bytes = Math.min(megabytes, MAX_MEGABYTES) * 2 ** 20;
  try {
    return {
      threads,
      visited: visitedSetMemory(bytes),
      ancestry: ancestryMemory(threads, bytes / 2),
      scheduler: schedulerMemory(threads, properties, bytes / 64),
      ranks: signatureRanksMemory(),
    };
  } catch (error) {
    if (!isOutOfMemory(error)) throw error;
    throw new LimitReached(
      `The process has too little address space for a parallel search with ${megabytes} MB. Lower --memory, or raise the limit with ulimit -v.`,
    );
  }
}

export type SearchMemory = ReturnType<typeof searchMemory>;
