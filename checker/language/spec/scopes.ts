/** Selects the scopes of a spec that a check searches. A scope is a named set of parameters, bounds and fault budgets. */

import type { Spec } from './spec.ts';

/** Whether a scope is deep: so large that it is searched only with `--all` and `--scope`. */
export const isDeep = (scope: string | undefined): boolean =>
  scope === 'deep' || scope === 'deep any network';

/**
 * The scopes in which a spec is searched; undefined stands for the spec's own settings, where it declares no scopes.
 * @param withDeep whether to search also the deep scopes
 */
export function scopesOf({ scopes }: Spec, withDeep: boolean): readonly (string | undefined)[] {
  const names = Object.keys(scopes).filter((name) => withDeep || !isDeep(name));
  return names.length === 0 ? [undefined] : names;
}
