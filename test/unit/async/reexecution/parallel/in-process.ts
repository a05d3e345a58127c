// Runs the filters of a parallel search in the test's own process. They share the search's session, and so take turns.

import { Mutex } from 'async-mutex';
import { assert, vi } from 'vitest';
import { Filter } from '../../../../../checker/async/reexecution/parallel/filter.ts';
import { CheckSession } from '../../../../../checker/async/reexecution/session.ts';
import type { TaskSettings } from '../../../../../checker/async/tasks/settings.ts';
import type { Spec } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import type { SpecSettings } from '../../../../../checker/language/spec/variant.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type {
  BatchSource,
  CheckResult,
  FilterProcess,
  SearchOptions,
} from '../../../../../checker/search/engine/result.ts';
import { findDifferentInput } from '../../../../../checker/search/purity/external-inputs.ts';

/** The number of the filter whose execution is running, from 1; 0 for the search. */
export let runningIn = 0;

interface Options extends Partial<Pick<SearchOptions, 'limits'>> {
  readonly set?: SpecSettings;
  /** Is asked before each batch, with the number of its filter. */
  readonly dies?: (filter: number) => boolean;
}

/** Without filters, this is the ordinary search. */
export async function searchWith(count: number, spec: Spec, options: Options = {}) {
  const { set = {}, limits = {}, dies = () => false } = options;
  const configuration = configure(spec, { set });
  const plain = { strategy: 'bfs', seed: 1, limits } as const;
  if (count === 0) return checkConfiguration(configuration, plain);
  let opened: { session: CheckSession; settings: TaskSettings } | undefined;
  const open = CheckSession.run;
  const spy = vi.spyOn(CheckSession, 'run').mockImplementation((program, limit, use) =>
    open(program, limit, (session) => {
      opened = { session, settings: program.settings };
      return use(session);
    }),
  );
  const turns = new Mutex();
  let started = 0;
  function start(nextBatch: BatchSource): FilterProcess | undefined {
    if (started === count) return undefined;
    assert(opened);
    const { session, settings } = opened;
    const number = ++started;
    let [isEnded, onEnded, endTurn] = [false, () => {}, () => {}];
    const ended = new Promise<void>((resolve) => {
      onEnded = resolve;
    });
    const end = () => {
      isEnded = true;
      void turns.waitForUnlock().then(onEnded);
    };
    const receive: BatchSource = async (results) => {
      endTurn();
      // A real child cannot reply before it has been started.
      await Promise.resolve();
      const batch = await nextBatch(results);
      const release = await turns.acquire();
      // The search first takes the results that are ready, because it shares the network's count with the filters.
      await new Promise((resolve) => setImmediate(resolve));
      const { pruned = 0 } = session.network ?? {};
      runningIn = number;
      endTurn = () => {
        runningIn = 0;
        if (session.network) session.network.pruned = pruned;
        release();
      };
      if (!isEnded && !dies(number)) return batch;
      endTurn();
      end();
      return new Promise<string>(() => {});
    };
    const parent = { nextBatch: receive, findDifferentInput };
    void new Filter(session, configuration, settings).serve(parent);
    return { ended, end };
  }
  const filters = { after: 0, start };
  return checkConfiguration(configuration, { ...plain, threads: count + 1, filters }).finally(() =>
    spy.mockRestore(),
  );
}

/** All of a result that must not depend on the number of workers. */
export function comparable({ seconds, threads, reexecution, ...result }: CheckResult) {
  const caveats = reexecution?.caveats.filter((text) => !text.startsWith('Each child process'));
  return JSON.parse(JSON.stringify({ ...result, reexecution: { ...reexecution, caveats } }));
}
