/** Runs a trial: one search of a spec with settings that nobody has declared, and that the spec may therefore reject. */

import { ignoringErrors, LimitReached, ModelError, UsageError } from '../../language/errors.ts';
import { hasEventLoop } from '../../language/model/mutable/pure-role.ts';
import type { ParameterValues } from '../../language/model/parameters.ts';
import { checkAssumption } from '../../language/spec/assumption.ts';
import { type Configuration, configure } from '../../language/spec/configuration.ts';
import type { Selection } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { CheckResult, SearchOptions } from '../engine/result.ts';
import { searchFor } from '../engine/search-for.ts';
import type { SearchRunner } from '../engine/search-runner.ts';
import { runAttributed } from '../limits/running-call.ts';
import { validateInitialStates } from '../semantics/configured-system.ts';

/** The model of a trial: that of a spec, of one of its variants, or a mutant. */
interface SearchedModel extends Pick<Selection, 'variant' | 'mutation' | 'selectedProperties'> {
  readonly spec: Spec;
  /** Whether the scopes of a variant violate the spec's `assume` on purpose, so that it cannot restrict other settings. */
  readonly breaksAssumption?: boolean;
}

/** Everything that a trial needs besides its settings. */
export interface SearchContext extends SearchedModel {
  readonly runSearch: SearchRunner;
  readonly options: SearchOptions;
}

/** The settings of a search. `scope` and `set` select the same parameters in the terms of a command line. */
export interface SearchSettings extends Pick<Selection, 'scope' | 'set'> {
  readonly parameters: ParameterValues;
}

type TrialOutcome =
  | { readonly end: 'result'; readonly configuration: Configuration; readonly result: CheckResult }
  /** `error` says why a model that can be built with these settings cannot be checked. */
  | { readonly end: 'refused'; readonly error?: string }
  /** A limit ended the search before it had a result. */
  | { readonly end: 'cut' };

/** Whether parameters satisfy the spec's `assume`. One that throws is not satisfied. */
export function satisfiesAssumption(spec: Spec, parameters: ParameterValues): boolean {
  return ignoringErrors(() => checkAssumption(spec, parameters) === undefined) ?? false;
}

/** Configures the model, or returns undefined if `assume` or the model rejects the settings. */
export function tryConfigure(
  { spec, variant, mutation, selectedProperties, breaksAssumption }: SearchedModel,
  { parameters, scope, set = parameters }: SearchSettings,
): Configuration | undefined {
  if (!breaksAssumption && !satisfiesAssumption(spec, parameters)) return undefined;
  try {
    const configuration = runAttributed(`${spec.name}: the definition of the model`, () =>
      configure(spec, { variant, mutation, selectedProperties, scope, set }),
    );
    // An event loop can run only in a macrotask. The search itself validates its initial states.
    if (!hasEventLoop(configuration.model)) validateInitialStates(configuration);
    return configuration;
  } catch (error) {
    if (error instanceof ModelError || error instanceof UsageError) return undefined;
    throw error;
  }
}

/** Searches a model with some settings. An error that these settings may have caused is an outcome, and is not thrown. */
export async function runTrial(
  context: SearchContext,
  settings: SearchSettings,
): Promise<TrialOutcome> {
  const { runSearch, options } = context;
  const configuration = tryConfigure(context, settings);
  if (configuration === undefined) return { end: 'refused' };
  try {
    const purpose = context.mutation === undefined ? 'widening' : 'mutant';
    const result = await searchFor(purpose, options, configuration, options, runSearch);
    return { end: 'result', configuration, result };
  } catch (error) {
    if (error instanceof LimitReached || options.signal?.aborted) return { end: 'cut' };
    if (error instanceof ModelError || error instanceof UsageError)
      return { end: 'refused', error: error.message };
    throw error;
  }
}
