/** The facts from which the next steps follow, and the ways to repeat a search with other settings. */

import type { ParameterValues } from '../../../language/model/parameters.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { selectionOf } from '../../../language/spec/selection.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import type { StateProfile } from '../../../search/engine/state-parts.ts';
import { satisfiesAssumption, tryConfigure } from '../../../search/other-sizes/trial.ts';
import { checkCommand, isNamedByFile } from '../check-command.ts';

export interface UnfinishedScope extends StateProfile {
  readonly spec: Spec;
  readonly scope: Configuration;
  readonly usesSymmetry: boolean;
  /** Whether the command checks no other spec, which might reject the same settings. */
  readonly isOnlySpec: boolean;
}

/** What to do and what that gives up, followed by the lines to paste. */
export type SuggestedStep = readonly [advice: string, ...code: string[]];

/** Returns undefined if the model or the spec's `assume` rejects the settings. */
export const configureWith = (
  { spec, scope }: Pick<UnfinishedScope, 'spec' | 'scope'>,
  settings: ParameterValues,
): Configuration | undefined =>
  tryConfigure(
    { ...selectionOf(scope), spec, breaksAssumption: !satisfiesAssumption(spec, scope.parameters) },
    {
      parameters: { ...scope.parameters, ...settings },
      scope: scope.scope,
      set: { ...scope.set, ...settings },
    },
  );

/** The command that repeats a search with options that replace one setting. If no command selects just this spec, a scope with that setting. */
export function lineToRepeat(
  { spec, scope, usesSymmetry, isOnlySpec }: UnfinishedScope,
  [name, value]: readonly [string, string | number],
  options: readonly string[],
): string {
  const { [name]: _, ...set } = scope.set ?? {};
  const symmetry = usesSymmetry ? [] : ['--symmetry', 'off'];
  if (isOnlySpec || !isNamedByFile(spec))
    return checkCommand(spec, { ...scope, set }, [...options, ...symmetry]);
  const title = scope.scope ?? `${name}=${value}`;
  const settings = { ...spec.scopes[title], ...set, [name]: value };
  return `scopes: ${JSON.stringify({ ...spec.scopes, [title]: settings })},`;
}
