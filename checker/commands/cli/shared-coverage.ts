/** Under `--all`, the specs of one model share their branch coverage. */

import { getOrCreate } from '../../language/collections.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { CheckReport } from '../../output/report/outcome.ts';
import { searchesOf } from '../../output/report/scopes-section.ts';
import { hitsIn } from '../../search/diagnostics/coverage/branches.ts';
import {
  hasUnreachedBranch,
  withHitsElsewhere,
} from '../../search/diagnostics/coverage/elsewhere.ts';
import { diagnose } from '../../search/diagnostics/diagnose.ts';
import { buildScopes } from '../check-spec.ts';

export type SearchSpec = (spec: Spec, scopes: readonly Configuration[]) => Promise<CheckReport>;

/**
 * Wraps a search so that it does not warn of the branches that another spec of the same model runs. No spec is searched twice.
 * @param specs all specs, including those of other shards, so that the warnings do not depend on the selection
 */
export function sharingCoverage(specs: readonly Spec[], search: SearchSpec): SearchSpec {
  const reports = new Map<Spec, Promise<CheckReport>>();
  const searchOnce = (spec: Spec, scopes?: readonly Configuration[]) =>
    getOrCreate(reports, spec, async () => search(spec, scopes ?? buildScopes(spec, {}, true)));
  return async (spec, scopes) => {
    const report = await searchOnce(spec, scopes);
    const results = searchesOf(report.result);
    if (!hasUnreachedBranch(scopes[0]!, results)) return report;
    const related = specs.filter(({ model }) => model.name === spec.model.name);
    // A spec that cannot be checked reports the error in its own row.
    const others = (await Promise.allSettled(related.map((one) => searchOnce(one)))).flatMap(
      (one) => (one.status === 'fulfilled' ? searchesOf(one.value.result) : []),
    );
    const shared = withHitsElsewhere(results, hitsIn(others));
    const result = diagnose({ configurations: scopes, results: shared, combined: report.result });
    return { ...report, result };
  };
}
