/** Selects the scopes of a spec that a check searches. A scope is a named set of parameters, bounds and fault budgets. */

import { ModelError } from '../errors.ts';
import { requireKnown } from '../suggestions.ts';

/** The part of a spec that says which scopes it has. */
interface Scoped {
  readonly scopes: object;
  readonly deepScopes: readonly string[];
}

/** The names that make a scope deep without an entry in `deepScopes`. */
const DEEP_NAMES = ['deep', 'deep any network'];

/** The scopes that are searched only with `--all` and `--scope`. */
export const deepScopesOf = ({ scopes, deepScopes }: Scoped): readonly string[] =>
  Object.keys(scopes).filter((name) => deepScopes.includes(name) || DEEP_NAMES.includes(name));

/**
 * The scopes in which a spec is searched; undefined stands for the spec's own settings, where it declares no scopes.
 * @param withDeep whether to search also the deep scopes
 */
export function scopesOf(spec: Scoped, withDeep: boolean): readonly (string | undefined)[] {
  const omitted = withDeep ? [] : deepScopesOf(spec);
  const names = Object.keys(spec.scopes).filter((name) => !omitted.includes(name));
  return names.length === 0 ? [undefined] : names;
}

/** @throws ModelError if `deepScopes` names a scope that does not exist, or leaves none for an ordinary check */
export function validateDeepScopes(specName: string, spec: Scoped): void {
  const names = Object.keys(spec.scopes);
  requireKnown('scope', spec.deepScopes, names, `${specName}: deepScopes: `);
  if (spec.deepScopes.length > 0 && deepScopesOf(spec).length === names.length)
    throw new ModelError(
      `${specName}: deepScopes leaves no scope for an ordinary check. Add one, such as 'own settings': {}.`,
    );
}
