import { withPrefixSupport } from '../continuation/search-after-prefix.ts';
import { skippingReachedWitnesses } from '../engine/reached-witnesses.ts';
import type { EngineResult } from '../engine/result.ts';
import { fastEngine } from '../fast-engine/index.ts';
import { limitsAfter, startStopwatch } from '../limits/stopwatch.ts';
import { searchWithEngine } from '../pipeline/engine-pipeline.ts';
import { referenceEngine } from '../reference-engine/index.ts';
import type { SearchKind } from '../search-kind.ts';
import { withFewerFaultsInAll } from './fewer-faults.ts';
import { withFoldedSearch } from './folded-search.ts';

/** The usual kind of search, which visits the reachable states one by one and decides every kind of property. */
export const stateSearch: SearchKind<EngineResult> = {
  name: 'states',
  accepts: [
    'strategy',
    'engine',
    'reference',
    'depth',
    'disk',
    'prefix',
    'budget',
    'parallel',
    'drawing',
    'coverage',
  ],
  rejection: (option, spec) =>
    `${option} does not work with ${spec}, which has neither real servers nor live fakes. Replay its traces with holds replay.`,
  async search(configuration, options) {
    const engine = options.engine === 'reference' ? referenceEngine : fastEngine;
    const seconds = startStopwatch();
    const result = await searchWithEngine(
      skippingReachedWitnesses(withPrefixSupport(engine)),
      configuration,
      options,
    );
    const remaining = () => ({ ...options, limits: limitsAfter(options.limits, seconds()) });
    const shortened = await withFewerFaultsInAll(engine, configuration, result, remaining());
    return withFoldedSearch(configuration, shortened, remaining());
  },
};
