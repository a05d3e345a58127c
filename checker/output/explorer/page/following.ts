/** Live reload for the explorer: reloads the page when the model is saved, and restores the current trace as far as it still applies. */

import { useEffect, useState } from 'preact/hooks';
import { renumbered, withNames } from '../named-walk.ts';
import type { Status } from '../page-data.ts';
import type { WalkReplayer } from '../replayed-walk.ts';
import { type Walk, walkToText } from '../walk.ts';
import { isSameWalk, walkIn } from './address.ts';
import { keepSession, session } from './session.ts';

export const WAITING = 'Waiting for the explorer, which is reloading the model or has stopped.';

/** Restores the trace from before a reload into the URL. Returns why it was truncated, if it was. */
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

/** A browser may forbid storage, and an invalid model may throw. The page must still open, and then shows the error itself. */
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
