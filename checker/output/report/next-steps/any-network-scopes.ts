/** Points from an unfinished scope to the spec's own scopes for any network, which often finish at sizes that no other search reaches. */

import { ignoringErrors } from '../../../language/errors.ts';
import { type Configuration, configure } from '../../../language/spec/configuration.ts';
import { scopesOf } from '../../../language/spec/scopes.ts';
import { selectionOf } from '../../../language/spec/selection.ts';
import { chooseSearch } from '../../../search/check.ts';
import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { quotedScopes } from '../summary/scope-label.ts';
import { commandToRepeat, type SuggestedStep, type UnfinishedScope } from './unfinished-scope.ts';

const hasAnyNetwork = ({ parameters }: Configuration): boolean => parameters['network'] === 'any';

/** The commands keep the user's `--set`, and so the size that was asked for. */
export function searchAnyNetworkScopes(search: UnfinishedScope): SuggestedStep | undefined {
  const { spec, scope: unfinished, finishedScopes = [] } = search;
  if (hasAnyNetwork(unfinished) || unfinished.variant !== undefined) return undefined;
  const scopes = scopesOf(spec, false)
    .filter((scope) => !finishedScopes.includes(scope))
    .flatMap(
      (scope) => ignoringErrors(() => configure(spec, { ...selectionOf(unfinished), scope })) ?? [],
    )
    .filter((scope) => hasAnyNetwork(scope) && provableIn(scope).length > 0);
  if (scopes.length === 0) return undefined;
  const names = quotedScopes(scopes.flatMap(({ scope }) => scope ?? []));
  // Only the search can tell which properties read what it does not represent.
  const [first, ...others] = new Set(scopes.flatMap(provableIn));
  const properties = `"${first}"${others.length > 0 ? ' and other safety properties' : ''}`;
  return [
    `Checking only ${names} may prove ${properties} with far fewer states.`,
    ...scopes.flatMap((scope) => commandToRepeat({ ...search, scope })),
  ];
}

const provableIn = (scope: Configuration): readonly string[] =>
  scope.properties
    .filter((one) => !isWitness(one.kind) && !chooseSearch(scope).whyUndecidable?.(one))
    .map(({ name }) => name);
