/** Gives one search of real code the child processes that filter its schedules, for `--strategy parallel`. */

import { RESULT_NOT_NEEDED, type SearchOptions } from '../../search/engine/result.ts';
import type { SearchRunner } from '../../search/engine/search-runner.ts';
import { searchMegabytes } from '../io/machine.ts';
import { Allocator } from './allocator.ts';
import { type FilterReport, toRequest } from './messages.ts';
import { SearchProcesses } from './search-processes.ts';

/** A search that ends within this many seconds needs no children. Starting them takes about as long. */
const START_AFTER = 1;

/** The milliseconds for which a child may load the program. A module may wait for a lock that the search's process holds. */
const MAX_LOADING = 60_000;

const residentMegabytes = (): number => process.memoryUsage.rss() / 2 ** 20;

/**
 * Lets each search of a runner start up to `threads` children, which share its memory limit and end with it.
 * @param args the arguments of the command, without its name
 */
export const withFilters =
  (runSearch: SearchRunner, script: string, args: readonly string[]): SearchRunner =>
  async (configuration, options) => {
    const { threads = 1, limits } = options;
    // The search itself mostly waits, so its core is not one of the workers.
    const allocator = new Allocator(threads + 1, limits.megabytes ?? searchMegabytes());
    const main = await allocator.main();
    // The search repeats whatever a child fails at, and so produces any output that matters.
    const processes = new SearchProcesses(() => {}, args);
    const request = { ...toRequest(configuration, options), isFilter: true };
    const start: NonNullable<SearchOptions['filters']>['start'] = (nextBatch) => {
      main.report(residentMegabytes());
      const grant = allocator.trySpare();
      if (grant === undefined) return undefined;
      // It loads the same program, so it will need about as much.
      grant.report(residentMegabytes());
      const controller = new AbortController();
      const end = () => controller.abort(RESULT_NOT_NEEDED);
      const loading = setTimeout(end, MAX_LOADING).unref();
      const onFiltered = ({ results, megabytes }: FilterReport) => {
        clearTimeout(loading);
        main.report(residentMegabytes());
        grant.report(megabytes);
        return nextBatch(results);
      };
      const hooks = { signal: controller.signal, onFiltered };
      const ended = Promise.allSettled([processes.run(script, request, grant, hooks)]);
      return { ended: ended.then(() => grant.release()), end };
    };
    try {
      return await runSearch(configuration, { ...options, filters: { after: START_AFTER, start } });
    } finally {
      processes.end();
    }
  };
