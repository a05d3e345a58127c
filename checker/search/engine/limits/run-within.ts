import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import { resourceLimits } from 'node:worker_threads';
import { DiskFull } from '../../../language/errors.ts';
import type {
  DiskProgress,
  Progress,
  Restored,
  SearchLimits,
  SearchOptions,
  Stop,
} from '../result.ts';
import { betweenEvents } from './between-events.ts';
import { noteProgress } from './running-call.ts';

/** The time between two checks of the limits, in seconds. The event loop runs at each check. */
const INTERVAL = 0.1;

/** The part of JavaScript's heap that a search may fill. The heap holds the values of the model. */
const HEAP_SHARE = 0.9;
/** The same for what follows a search that was cut short. */
const HEAP_SHARE_AFTER = 0.97;
/** The least free space of the heap, in bytes. */
const HEAP_LEFT = 8 * 2 ** 20;

/** The part of each limit that a search leaves for judging liveness if it is cut short, and the least time for that, in seconds. */
const JUDGING_SHARE = 0.1;
const LEAST_JUDGING = 2;

/** The part of the allowed memory that a search on disk fills. */
const MEMORY_TO_FILL = 0.75;

/** How many times the allowed memory a search on disk may take before it has stored a checkpoint. */
const TO_ADVANCE = 1.25;

const NODE = Number.parseInt(process.versions.node, 10);

/** The default size of the heap for young objects, in megabytes: three semi-spaces, whose size depends on the version of Node.js. */
const DEFAULT_YOUNG_HEAP = NODE >= 26 ? 96 : NODE >= 24 ? 192 : 48;

/** The part of the heap limit for young objects, in bytes. Node.js tells it to worker threads only. */
const YOUNG_HEAP = (resourceLimits.maxYoungGenerationSizeMb ?? DEFAULT_YOUNG_HEAP) * 2 ** 20;

/** A search whose progress can be shown, and that can be stopped. */
export interface Stoppable extends Pick<Progress, 'states' | 'transitions' | 'depth' | 'frontier'> {
  /** Whether the states of a search that was cut short are judged. */
  readonly isJudging?: boolean;
  readonly disk?: DiskProgress | undefined;
  readonly restored?: Restored | undefined;
  /** Whether a search on disk has stored nothing yet: it may then take more memory, so that every run advances. */
  readonly mustAdvance?: boolean;
  /** Ends the search early. */
  stop(reason: Stop): void;
}

/**
 * Runs a search until it ends, reaches a limit or is interrupted.
 * @param turns the search, which can only be stopped where it yields
 */
export async function runWithin(
  { limits, signal, onProgress }: Pick<SearchOptions, 'limits' | 'signal' | 'onProgress'>,
  search: Stoppable,
  turns: Generator<void, void, void>,
  seconds: () => number = secondsFromNow(),
): Promise<void> {
  let lastCheck = 0;
  /** Whether the search is over after its next turns. */
  const isOver = () => {
    while (!turns.next().done) if (seconds() - lastCheck >= INTERVAL) return false;
    return true;
  };
  try {
    while (!(await betweenEvents(isOver))) {
      lastCheck = seconds();
      const megabytes = process.memoryUsage.rss() / 2 ** 20;
      noteProgress();
      onProgress?.(progressOf(search, lastCheck, megabytes));
      const searching = lastCheck - (search.restored?.seconds ?? 0);
      const reason = stopOf(search, megabytes, searching, limits, signal);
      if (reason !== undefined) search.stop(reason);
    }
  } catch (error) {
    if (error instanceof DiskFull) search.stop('disk');
    else if (isOutOfMemory(error)) search.stop('memory');
    else throw error;
  }
}

function progressOf(
  { states, transitions, depth, frontier, disk, isJudging }: Stoppable,
  seconds: number,
  megabytes: number,
): Progress {
  const progress = { seconds, states, transitions, depth, frontier, megabytes };
  return { ...progress, ...(disk && { disk }), ...(isJudging && { isJudging }) };
}

/** The limits of a search that leaves a part of them for judging liveness. */
export const limitsOfSearch = (limits: SearchLimits): SearchLimits => {
  const { seconds, megabytes } = limits;
  return {
    ...limits,
    ...(seconds && { seconds: Math.max(seconds / 2, seconds - secondsToJudge(limits)) }),
    ...(megabytes && { megabytes: (1 - JUDGING_SHARE) * megabytes }),
  };
};

/** The limits for judging liveness after a search that was cut short. They leave the time that was kept, and as much memory. */
export const limitsOfLivenessCheck = (
  limits: SearchLimits,
  stopped: Stop | undefined,
): SearchLimits => {
  const { seconds, megabytes } = limits;
  const isHurried = seconds !== undefined || stopped === 'interrupted';
  const used = process.memoryUsage.rss() / 2 ** 20;
  return {
    ...(isHurried && { seconds: secondsToJudge(limits) }),
    ...(megabytes && { megabytes: Math.max(megabytes, used + JUDGING_SHARE * megabytes) }),
  };
};

const secondsToJudge = ({ seconds = 0 }: SearchLimits): number =>
  Math.max(LEAST_JUDGING, JUDGING_SHARE * seconds);

/** Whether a search on disk may allocate this number of bytes. */
export const hasRoomFor = ({ limits }: SearchOptions, bytes: number): boolean =>
  limits.megabytes === undefined ||
  process.memoryUsage.rss() + bytes < MEMORY_TO_FILL * limits.megabytes * 2 ** 20;

/** The memory with which a search on disk most likely goes on after it ran out of memory: half as much again, in hundreds of megabytes. */
export const megabytesToGoOn = (): number =>
  100 * Math.ceil((1.5 * process.memoryUsage.rss()) / 2 ** 20 / 100);

/** A clock that shows the seconds since this call. */
export function secondsFromNow(): () => number {
  const started = performance.now();
  return () => (performance.now() - started) / 1000;
}

function stopOf(
  { isJudging, mustAdvance }: Stoppable,
  megabytes: number,
  seconds: number,
  limits: SearchLimits,
  signal: AbortSignal | undefined,
): Stop | undefined {
  if (signal?.aborted) return 'interrupted';
  if (limits.seconds !== undefined && seconds >= limits.seconds) return 'time';
  const most = (limits.megabytes ?? Infinity) * (mustAdvance ? TO_ADVANCE : 1);
  if (megabytes >= most) return 'memory';
  return isHeapFull(isJudging ? HEAP_SHARE_AFTER : HEAP_SHARE) ? 'memory' : undefined;
}

/** Whether a part of JavaScript's heap is full, apart from the part for young objects. */
function isHeapFull(share: number): boolean {
  const used = getHeapSpaceStatistics()
    .filter(({ space_name }) => !space_name.startsWith('new'))
    .reduce((sum, { space_used_size }) => sum + space_used_size, 0);
  const limit = getHeapStatistics().heap_size_limit - YOUNG_HEAP;
  return used > Math.min(share * limit, limit - HEAP_LEFT);
}

/** Whether an error says that an array or a Map cannot grow. */
export const isOutOfMemory = (error: unknown): error is RangeError =>
  error instanceof RangeError &&
  /Array buffer allocation failed|Invalid typed array length|Map maximum size exceeded/.test(
    error.message,
  );
