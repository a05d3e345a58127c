/** The warnings of the searches that `check --for` adds to those of the scopes. */

import type { Selection } from '../../../language/spec/selection.ts';
import { diagnoseAddedSearch } from '../../diagnostics/diagnose.ts';
import type { Diagnostic } from '../../engine/diagnostic.ts';
import type { SearchSettings } from '../trial.ts';
import type { PlannedOutcome } from './planned-search.ts';
import { fromNearestScope } from './ranked-settings.ts';

/** A warning, with the scope and the settings of the first search that gave it. `--keep` files have these fields. */
export interface WideningWarning {
  readonly diagnostic: Diagnostic;
  readonly selection: Partial<Selection>;
}

/** Diagnoses a search as its nearest scope with other settings, so that an `accept` for that scope applies. A violation has its own report. */
export function warningsOfSearch(
  { configuration, result }: PlannedOutcome,
  scopes: readonly (Selection & SearchSettings)[],
): readonly WideningWarning[] {
  if (!configuration || !result || result.outcome === 'violated') return [];
  const selection = fromNearestScope(scopes, result.parameters);
  const diagnostics = diagnoseAddedSearch({ ...configuration, scope: selection.scope }, result);
  return diagnostics.map((diagnostic) => ({ diagnostic, selection }));
}

/** Identifies a warning across sizes, whose wording may differ. */
export const warningKey = ({ code, subject, file, line }: Diagnostic): string =>
  JSON.stringify([code, subject, file, line]);
