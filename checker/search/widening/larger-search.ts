import { LimitReached, ModelError, UsageError } from '../../language/errors.ts';
import { type Configuration, configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { Removal } from '../../language/spec/variant.ts';
import { noted } from '../engine/limits/running-call.ts';
import type { CheckResult, SearchOptions } from '../engine/result.ts';
import { refuseInitialBeyond } from '../semantics/system-of.ts';
import type { NextSearch } from './plan.ts';
import type { Searched } from './results.ts';

/** Checks a configured model. */
export type Check = (configuration: Configuration, options: SearchOptions) => Promise<CheckResult>;

/** The end of a search beyond the scopes. */
export interface Ended {
  readonly searched: Searched;
  /** Undefined if the model was refused. */
  readonly result?: CheckResult;
  /** Why the model cannot be checked with these settings, though it can be made. */
  readonly fault?: string;
}

/**
 * Searches a spec with other parameters than those of its scopes, within a time limit.
 * @param removal the change of the model, if there is one
 */
export async function searchWith(
  spec: Spec,
  { parameters, seconds }: NextSearch,
  check: Check,
  options: SearchOptions,
  removal?: Removal,
): Promise<Ended> {
  const none = { parameters, states: 0, seconds: 0, cuts: {} };
  let configuration: Configuration;
  try {
    configuration = noted(`${spec.name}: the definition of the model`, () =>
      configure(spec, { removal, set: parameters }),
    );
    refuseInitialBeyond(configuration);
  } catch (error) {
    // Not every combination makes a model.
    if (error instanceof ModelError || error instanceof UsageError)
      return { searched: { ...none, end: 'refused' } };
    throw error;
  }
  try {
    const limits = { ...options.limits, seconds };
    const result = await check(configuration, { ...options, limits });
    const searched = { ...searchedOf(result), parameters };
    // A search that ran out of memory needs more than another try with the same time.
    const isSpent = searched.end === 'cut' && result.stopped !== 'interrupted';
    return { searched: isSpent ? { ...searched, seconds } : searched, result };
  } catch (error) {
    if (error instanceof LimitReached || options.signal?.aborted)
      return { searched: { ...none, seconds, end: 'cut' } };
    if (error instanceof ModelError)
      return { searched: { ...none, end: 'refused' }, fault: error.message };
    throw error;
  }
}

/** What the choice of other searches depends on in a result. */
export const searchedOf = (result: CheckResult): Searched => ({
  scope: result.scope,
  parameters: result.parameters,
  end: endOf(result),
  states: result.states,
  seconds: result.seconds,
  cuts: Object.fromEntries(result.limits.map(({ name, cut }) => [name, cut])),
});

function endOf({ outcome, complete }: CheckResult): Searched['end'] {
  if (outcome === 'violated') return 'violated';
  return complete && outcome === 'holds' ? 'complete' : 'cut';
}
