import { writerOfDraft } from '../../loading/write-atomically.cjs';

/** Whether a file is the draft of a process that was killed while it wrote. */
export function isAbandonedDraft(path: string): boolean {
  const pid = writerOfDraft(path);
  // This process writes synchronously, but in a container an earlier one may have had its id.
  return pid === process.pid || (pid !== undefined && hasEnded(pid));
}

function hasEnded(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'ESRCH';
  }
}
