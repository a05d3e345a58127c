/** The types of `shared-status.mjs`, which lays out the memory that a program's worker thread shares with its supervisor. */

export const CALLS: 0;
export const RUNNING_FUNCTION: 1;
export const ON_SIGNAL: 2;
export const STOPS_SEARCH: 1;
export const CANCELS_FINAL_CHECKS: 2;
export const ACTIVITY: 3;
export const HEARTBEATS: 4;
export const INTERRUPTED: 5;
export function sharedArray(): Int32Array<SharedArrayBuffer>;
export const NEEDS_ALL_SPECS: 76;
