/** Reloads the explorer's page when the model is saved, and restores the user's path as far as it still applies. */

import { useEffect, useState } from 'preact/hooks';
import { ignoringErrors } from '../../../language/errors.ts';
import { renumberPath, withNames } from '../named-path.ts';
import type { Status } from '../page-data.ts';
import { type ExplorerPath, pathToText } from '../path.ts';
import type { PathReplayer } from '../replayed-path.ts';
import { isSamePath, pathFromHash } from './address.ts';
import { persistSession, session } from './session.ts';

export const WAITING = 'Waiting for the explorer, which is reloading the model or has stopped.';

/** Restores the trace from before a reload into the URL. Returns why it was truncated, if it was. */
export function restoreTrace(
  replayer: PathReplayer,
  start: ExplorerPath,
  server: Status,
): string | undefined {
  // A browser may forbid storage, and an invalid model may throw. The page must still open, and then shows the error itself.
  const currentTrace = () => {
    const [address, path] = [location.hash, pathFromHash(location.hash, start)];
    // Until the user takes another path, undoing the edit brings the lost steps back.
    const isTruncated = restored?.problem !== undefined && isSamePath(path, restored.path);
    const namedPath =
      (isTruncated ? undefined : ignoringErrors(() => withNames(replayer, path))) ?? saved;
    return namedPath && { ...namedPath, address };
  };
  ignoringErrors(() => persistSession(server.subject, currentTrace));
  const saved = session.trace?.address === location.hash ? session.trace : undefined;
  const restored = saved && ignoringErrors(() => renumberPath(replayer, saved));
  if (restored !== undefined) history.replaceState(null, '', `#${pathToText(restored.path)}`);
  return restored?.problem;
}

/**
 * Reloads the page when the server, identified by its arguments (`subject`), has a new version of the model. Returns why the page may be
 * stale.
 */
export function useLiveReload(server: Status | undefined): string | undefined {
  const [problem, setProblem] = useState(server?.error);
  useEffect(() => {
    const poll = async ({ subject, version }: Status) => {
      const response = fetch('status').then((reply): Promise<Status> => reply.json());
      const status = await response.catch(() => undefined);
      if (status?.subject !== subject) setProblem(WAITING);
      else if (status.error !== undefined || status.version === version) setProblem(status.error);
      else return location.reload();
      setTimeout(poll, 500, server);
    };
    if (server !== undefined) void poll(server);
  }, [server]);
  return problem;
}
