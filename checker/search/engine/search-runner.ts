import type { Configuration } from '../../language/spec/configuration.ts';
import type { CheckResult, SearchOptions } from './result.ts';

/**
 * Checks one configuration, wherever that happens. `checkConfiguration` does the work; `SearchPool` and `Submission` have it called in a
 * child process or by a worker of a queue, so that their callers need not know which.
 */
export type SearchRunner = (
  configuration: Configuration,
  options: SearchOptions,
) => Promise<CheckResult>;
