// The layout of the shared memory through which a program's worker thread reports its progress to the supervising main thread. The
// supervisor can read it even while the worker is stuck in a loop.

/** The number of calls of the user's functions that have started. */
export const CALLS = 0;
/** The id of the running function, or 0 if none is running. */
export const RUNNING_FUNCTION = 1;
/**
 * The effect of a signal: 0 ends the program, `STOPS_SEARCH` stops a search, and `CANCELS_FINAL_CHECKS` cancels the work after a stopped
 * search.
 */
export const ON_SIGNAL = 2;
export const STOPS_SEARCH = 1;
export const CANCELS_FINAL_CHECKS = 2;
/** The id of the checker's current activity, or 0 if it is only waiting. */
export const ACTIVITY = 3;
/** The number of heartbeats. Each new activity and each progress report of a search is one. */
export const HEARTBEATS = 4;
/** 1 if a signal has asked the current search to stop. */
export const INTERRUPTED = 5;

/** The exit code of a program that has only the named spec's module, and turns out to need the others. */
export const NEEDS_ALL_SPECS = 76;

export const sharedArray = () => new Int32Array(new SharedArrayBuffer(24));
