import type { SearchRequest } from '../processes/messages.ts';

/** The name of the queue. */
export const QUEUE = 'holds';

/** The beginning of all keys in Redis. Because of the braces, a cluster keeps them on one server. */
export const PREFIX = '{holds}';

/** The name of the only kind of job. */
export const SEARCH = 'search';

/** A search is given up after this number of workers has died in it. */
export const MAX_WORKERS = 3;

/** The data of a search in the queue. */
export interface SearchJob {
  /** The version of Holds that submitted the search, see `ownVersion`. */
  readonly version: string;
  /** The id of the command that waits for the answer. Its key in Redis expires after the command has ended. */
  readonly run: string;
  /** The digest of the program, whose script is in Redis. */
  readonly program: string;
  readonly question: SearchRequest;
}

export const keyOfRun = (run: string): string => `${PREFIX}:run:${run}`;

export const keyOfProgram = (digest: string): string => `${PREFIX}:program:${digest}`;
