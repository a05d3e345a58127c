import { DynamicVariable } from '../../language/dynamic-variable.ts';
import { watchOperation } from './real-operations.ts';
import { builtIn, shared } from './shared.ts';

// Detects real I/O in the code under test, which the search reruns (replays) synchronously and so cannot wait for. Node.js creates an async
// resource with an increasing id for every promise and real operation, and this module watches those that the code creates.

const hooks = builtIn?.('node:async_hooks');

/** One synchronous segment of user code, and the ids of the resources that it created. */
interface Segment {
  readonly runtime: unknown;
  readonly report: (message: () => string) => void;
  first: number;
  last: number;
  /** The resources that belong to the checker, because they descend from code that ran while `isWatchPaused`. */
  exempt?: Set<number>;
}

/** Enough segments to cover the replays of the current execution. */
const RECENT_SEGMENTS = 64;

let activeSegment: Segment | undefined;
const recentSegments: Segment[] = [];
let count = 0;

/** Set for a part of the checker that may start real operations, also in the ticks and microtasks that it queues. */
export const isWatchPaused = new DynamicVariable(false);

const watcher = hooks?.createHook({
  init(id, type, _, resource) {
    if (activeSegment === undefined) return;
    if (activeSegment.first > id) activeSegment.first = id;
    activeSegment.last = id;
    if (isUnwatched()) activeSegment.exempt = (activeSegment.exempt ?? new Set()).add(id);
    else if (type === 'TickObject') catchInTick(resource);
    else if (type !== 'PROMISE' && !(resource instanceof hooks.AsyncResource))
      watchOperation(type, resource, activeSegment.report);
  },
});

/** An exception that escaped from the tick queue would corrupt Node's stack of async contexts, so it is reported as an event instead. */
function catchInTick(tick: object): void {
  const callback = Reflect.get(tick, 'callback');
  Reflect.set(tick, 'callback', (...args: readonly unknown[]) => {
    try {
      callback(...args);
    } catch (error) {
      if (activeSegment === undefined) throw error;
      Reflect.apply(process.emit, process, ['uncaughtException', error]);
    }
  });
}

/**
 * Runs code, and reports each real operation that it starts. Such an operation would never finish during a replay, so the code would seem
 * to wait forever.
 */
export function runWatchingResources<Result>(
  runtime: unknown,
  run: () => Result,
  report: Segment['report'],
): Result {
  const outer = activeSegment;
  activeSegment = { runtime, report, first: Infinity, last: 0 };
  recentSegments[count++ % RECENT_SEGMENTS] = activeSegment;
  watcher?.enable();
  try {
    return run();
  } finally {
    activeSegment = outer;
    if (outer === undefined) watcher?.disable();
  }
}

export const isUnwatched = (): boolean =>
  isWatchPaused.value || activeSegment?.exempt?.has(hooks?.executionAsyncId() ?? 0) === true;

const abandoned = shared('holds.abandoned', () => ({
  segments: new Set<Segment>(),
  /** The runtimes of the resources that abandoned code has created since. */
  descendants: new Map<number, unknown>(),
}));

/**
 * Marks the recent code as abandoned: its real operation will finish and resume it after the search has ended. Such code stays in its
 * sandbox (runtime), where it can reach neither the network nor the real objects that fakes replace.
 */
export function abandonRecentCode(): void {
  if (abandoned.segments.size === 0)
    hooks
      ?.createHook({
        init(id) {
          const runtime = abandonedRuntime();
          if (runtime !== undefined) abandoned.descendants.set(id, runtime);
        },
      })
      .enable();
  for (const segment of recentSegments) abandoned.segments.add(segment);
}

/** The runtime of the abandoned code that is running now, if any. */
export function abandonedRuntime<Runtime>(): Runtime | undefined {
  if (abandoned.segments.size === 0 || isWatchPaused.value || hooks === undefined) return undefined;
  const id = hooks.executionAsyncId();
  let runtime = abandoned.descendants.get(id);
  for (const segment of abandoned.segments)
    if (segment.first <= id && id <= segment.last && !segment.exempt?.has(id))
      runtime = segment.runtime;
  // This module only stores the runtimes that its callers pass.
  return runtime as Runtime | undefined;
}
