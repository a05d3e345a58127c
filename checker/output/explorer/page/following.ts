import { useEffect, useState } from 'preact/hooks';
import { renumbered, withNames } from '../named-walk.ts';
import type { Status } from '../page-data.ts';
import type { WalkReplayer } from '../replayed-walk.ts';
import { type Walk, walkToText } from '../walk.ts';
import { isSameWalk, walkIn } from './address.ts';
import { keepSession, session } from './session.ts';

export const WAITING = 'Waiting for the explorer, which is reloading the model or has stopped.';

/** Puts the trace from before a reload into the address. Returns why it has become shorter, if it has. */
export function resume(replayer: WalkReplayer, start: Walk, served: Status): string | undefined {
  const currentTrace = () => {
    const [address, walk] = [location.hash, walkIn(location.hash, start)];
    // Until the user takes another path, undoing the edit brings the lost steps back.
    const isCut = now?.problem !== undefined && isSameWalk(walk, now.walk);
    const named = (isCut ? undefined : attempt(() => withNames(replayer, walk))) ?? before;
    return named && { ...named, address };
  };
  attempt(() => keepSession(served.subject, currentTrace));
  const before = session.trace?.address === location.hash ? session.trace : undefined;
  const now = before && attempt(() => renumbered(replayer, before));
  if (now !== undefined) history.replaceState(null, '', `#${walkToText(now.walk)}`);
  return now?.problem;
}

/** A browser may forbid storage, and a faulty model may throw. The page must still open, and it shows the fault itself. */
function attempt<Result>(compute: () => Result): Result | undefined {
  try {
    return compute();
  } catch {
    return undefined;
  }
}

/** Reloads the page when the server has another version of the model. Returns why the page may be out of date. */
export function useFollowing(served: Status | undefined): string | undefined {
  const [problem, setProblem] = useState(served?.error);
  useEffect(() => {
    const poll = async ({ subject, version }: Status) => {
      const response = fetch('status').then((one): Promise<Status> => one.json());
      const now = await response.catch(() => undefined);
      if (now?.subject !== subject) setProblem(WAITING);
      else if (now.error !== undefined || now.version === version) setProblem(now.error);
      else return location.reload();
      setTimeout(poll, 500, served);
    };
    if (served !== undefined) void poll(served);
  }, [served]);
  return problem;
}
