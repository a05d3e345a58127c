/** Reloads the explorer's page when the model is saved. */

import { useEffect, useState } from 'preact/hooks';
import type { Status } from '../page-data.ts';

export const WAITING =
  'Waiting for the explorer, which is reloading the model or has stopped. This page shows the last version that was loaded.';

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
      // A load error stays until a version has loaded, so that an outdated verdict does not come back in between.
      if (status?.subject !== subject) setProblem((previous) => previous ?? WAITING);
      else if (status.error !== undefined || status.version === version) setProblem(status.error);
      else return location.reload();
      setTimeout(poll, 500, server);
    };
    if (server !== undefined) void poll(server);
  }, [server]);
  return problem;
}
