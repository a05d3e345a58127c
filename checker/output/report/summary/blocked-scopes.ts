/** A value of `--set` can block most scopes at once. A brief report then has one warning for all of them, and leaves them out of its tables. */

import { joinNames } from '../../../language/values/format.ts';
import { type Diagnostic, warningsOf } from '../../../search/engine/diagnostic.ts';
import type { CheckResult } from '../../../search/engine/result.ts';
import { shellQuote } from '../command-line.ts';
import type { CheckReport } from '../outcome.ts';
import { searchesOf } from '../scopes-section.ts';
import { quotedScopes } from './scope-label.ts';

/** The warnings that the report folds into one line. Without `--set`, each keeps the key with which the spec can accept it. */
function foldedWarnings({ result, isBrief }: CheckReport): readonly Diagnostic[] {
  const warnings = warningsOf(result).filter(({ code }) => code === 'blocked-scope');
  const isFolded = isBrief && Object.keys(result.set ?? {}).length > 0 && warnings.length > 1;
  return isFolded ? warnings : [];
}

const foldedSearches = (report: CheckReport): readonly CheckResult[] =>
  searchesOf(report.result).filter(({ scope }) =>
    foldedWarnings(report).some(({ subject }) => subject === scope),
  );

/** The searches that have a row in a table of scopes. If all are blocked, all keep theirs. */
export function listedSearches(report: CheckReport): readonly CheckResult[] {
  const [all, folded] = [searchesOf(report.result), foldedSearches(report)];
  return folded.length < all.length ? all.filter((search) => !folded.includes(search)) : all;
}

/** The result without the rows and the warnings that `blockedScopesText` replaces. */
export function withoutFolded(report: CheckReport): CheckResult {
  const { result } = report;
  const folded = foldedWarnings(report);
  if (folded.length === 0) return result;
  const diagnostics = result.diagnostics?.filter((one) => !folded.includes(one)) ?? [];
  return { ...result, scopes: listedSearches(report), diagnostics };
}

/** The warning for all folded scopes; undefined if there are none. */
export function blockedScopesText(report: CheckReport): string | undefined {
  const searches = foldedSearches(report);
  if (searches.length === 0) return undefined;
  const needs = new Map<string, number>();
  for (const { bound, needed } of searches.flatMap(({ blocked }) => blocked ?? []))
    needs.set(bound, Math.max(needed, needs.get(bound) ?? 0));
  const options = Array.from(needs, (need) => `--set ${shellQuote(need.join('='))}`);
  const names = quotedScopes(searches.flatMap(({ scope }) => scope ?? []));
  return `${searches.length} scopes are blocked by ${joinNames([...needs.keys()])}, so they test little: ${names}. Try ${options.join(' ')}, or see --details.`;
}
