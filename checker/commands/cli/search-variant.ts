/** The command line's wrapper around `runVariant`, which adds progress output and the command's options to the control search. */

import type { Configuration } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { CheckReport } from '../../output/report/outcome.ts';
import type { SearchPurpose } from '../../search/engine/purposes.ts';
import type { SearchLimits } from '../../search/engine/result.ts';
import { searchFor } from '../../search/engine/search-for.ts';
import { runVariant } from '../run-variant.ts';
import type { SearchFlags } from './request.ts';
import { type CommandContext, searchScopes } from './search-scopes.ts';

/** The options and services with which a command searches. */
export interface SearchSession {
  readonly request: SearchFlags;
  readonly context: CommandContext;
  readonly signal: AbortSignal;
}

/** Searches scopes that the user has not asked for, with the options of the command. @param label the text before the progress */
export const searchScopesFor = (
  purpose: SearchPurpose,
  scopes: readonly Configuration[],
  { request, context, signal }: SearchSession,
  label: string,
): Promise<CheckReport> =>
  searchFor(purpose, request, scopes, request, (...search) =>
    searchScopes(...search, context, signal, label),
  );

export const searchingOriginal =
  (session: SearchSession) =>
  (originals: readonly Configuration[], limits: SearchLimits): Promise<CheckReport> => {
    const own = { strategy: 'bfs', disk: undefined, keepGoing: false, limits } as const;
    const request = { ...session.request, ...own };
    const label = `${originals[0]?.spec}, original model  `;
    return searchScopesFor('control', originals, { ...session, request }, label);
  };

/**
 * Runs a search and, if it is of a variant, a thorough control search.
 * @param checked the scopes in which the command checks the original model anyway
 */
export async function searchWithControl(
  spec: Spec,
  scopes: readonly Configuration[],
  search: () => Promise<CheckReport>,
  session: SearchSession,
  checked: readonly Configuration[] = [],
): Promise<CheckReport> {
  if (scopes[0]?.violates === undefined) return search();
  const { request, signal } = session;
  const control = {
    checked,
    effortIn: () => 'thorough' as const,
    search: searchingOriginal(session),
  };
  const options = { limits: request.limits, signal, search, control };
  const {
    report,
    originalFails = false,
    originalThrows,
    controlStop,
  } = await runVariant(spec, scopes, options);
  // Without a saved trace, there always is a search.
  return { ...report!, originalFails, originalThrows, controlStop };
}
