/** One row of `--all`: the search of a spec or variant, and the files of its trace. */

import { ignoringErrors } from '../../../language/errors.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { deepScopesOf } from '../../../language/spec/scopes.ts';
import type { Selection } from '../../../language/spec/selection.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { withRuleComments } from '../../../output/render/formats/rule-comments.ts';
import { withSources } from '../../../output/render/formats/source-locator.ts';
import { checkCommand } from '../../../output/report/check-command.ts';
import { expectationOf, failureToShow } from '../../../output/report/outcome.ts';
import type { Regression } from '../../../output/report/regression.ts';
import { violates } from '../../../search/results/combined-result.ts';
import { buildScopes } from '../../check-spec.ts';
import type { Files } from '../../io/files.ts';
import { compareFiles, traceEquivalence, traceToCommit } from '../../result-files/compare-files.ts';
import { readCommittedTrace, traceFiles } from '../../result-files/counterexample-files.ts';
import { withLimitForRevision } from '../../result-files/results-json.ts';
import type { RegressionRequest } from '../request.ts';
import type { CommandContext } from '../search-scopes.ts';
import { searchWithControl } from '../search-variant.ts';
import type { SearchSpec } from '../shared-coverage.ts';

/** Checks a spec or variant, and compares or rewrites the files of its trace. */
export async function checkAndCompare(
  spec: Spec,
  selection: Selection,
  search: SearchSpec,
  request: RegressionRequest,
  context: CommandContext,
  signal: AbortSignal,
): Promise<Regression> {
  const { variant } = selection;
  // `check NAME` must find the violation of a variant, and it skips the deep scopes.
  const configurations = buildScopes(spec, selection, variant === undefined).map((scope) =>
    request.update ? scope : withLimitForRevision(scope, context.io.files),
  );
  const searchInOrder = async () => {
    // An update must not depend on the files that it replaces.
    const first = request.update ? undefined : scopeOfTrace(configurations, context.io.files);
    const found = first && (await search(spec, [first]));
    return found && violates(found.result, found.violates) ? found : search(spec, configurations);
  };
  // The spec itself is checked before its variants, and reports its own errors.
  const checked = variant === undefined ? [] : ignoringErrors(() => buildScopes(spec, {}, true));
  const session = { request, context, signal };
  const report = await searchWithControl(spec, configurations, searchInOrder, session, checked);
  const normalRun = report.result.properties.find(({ name }) => name === spec.normalRun);
  const failure = expectationOf(report) === 'as expected' ? failureToShow(report) : undefined;
  const property = variant === undefined ? normalRun : failure;
  const trace = property && report.traceOf(property);
  const { files } = context.io;
  // `check NAME` skips the deep scopes, which are the slow ones that only `--all` runs.
  const scope = deepScopesOf(spec).find((name) => name === report.result.scope);
  const command = checkCommand(spec, { variant, scope });
  if (trace === undefined) return { report, command, files: [] };
  if (request.update && trace.outline) return { report, command, files: [], isTraceCutOff: true };
  const written = await traceToCommit(trace, spec, files, signal);
  const all = traceFiles(withSources(withRuleComments(written, spec), spec, false));
  const isEquivalent = traceEquivalence(trace, spec, files, signal);
  const compared = await compareFiles(all, request.update, files, isEquivalent);
  const keptSteps = written === trace ? undefined : written.steps.length;
  return { report, command, files: compared, keptSteps };
}

/**
 * The scope of a variant's committed trace, if earlier scopes would have to be exhausted to get there. A variant that declares its search is
 * left out, because its limit must suffice for all scopes together.
 */
function scopeOfTrace(configurations: readonly Configuration[], files: Files) {
  const [first, second] = configurations;
  if (first?.variant === undefined || first.search !== undefined || second === undefined)
    return undefined;
  const trace = readCommittedTrace(first.spec, first.variant, files);
  // The trace may have fewer settings than the scope.
  const settings = Object.entries(trace?.parameters ?? {});
  const scope = configurations.find(({ parameters }) =>
    settings.every(([name, value]) => parameters[name] === value),
  );
  return scope === first ? undefined : scope;
}
