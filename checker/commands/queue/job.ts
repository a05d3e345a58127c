/** The data and the Redis keys that `check --queue` and `holds worker` share. */

import type { SearchRequest } from '../processes/messages.ts';

/** The name of the queue. */
export const QUEUE = 'holds';

/** The prefix of all keys in Redis. Because of the braces, a cluster keeps them on one server. */
export const PREFIX = '{holds}';

/** The name of the only kind of job. */
export const SEARCH_JOB = 'search';

/** A search is abandoned after this many workers have died in it. */
export const MAX_ATTEMPTS = 3;

/** A search in the queue. Workers of other versions read these fields before they reject the job, so the names must not change. */
export interface SearchJob {
  /** The version of Holds that submitted the search, see `holdsVersion`. */
  readonly version: string;
  /** The id of the command that waits for the response. Its key in Redis expires after the command has ended. */
  readonly run: string;
  /** The id of the program, whose script is in Redis. */
  readonly program: string;
  /** The search to run. */
  readonly question: SearchRequest;
}

export const commandKey = (commandId: string): string => `${PREFIX}:run:${commandId}`;

export const programKey = (id: string): string => `${PREFIX}:program:${id}`;
