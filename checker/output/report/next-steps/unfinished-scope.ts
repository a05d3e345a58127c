/** The facts from which the next steps follow, and the ways to repeat a search with other settings. */

import type { ParameterValues } from '../../../language/model/parameters.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { selectionOf } from '../../../language/spec/selection.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import type { Observations } from '../../../search/engine/observations.ts';
import type { StateProfile } from '../../../search/engine/state-parts.ts';
import { satisfiesAssumption, tryConfigure } from '../../../search/other-sizes/trial.ts';
import { checkCommand, isNamedByFile } from '../check-command.ts';

export interface UnfinishedScope extends StateProfile, Pick<Observations, 'actions'> {
  readonly spec: Spec;
  readonly scope: Configuration;
  readonly usesSymmetry: boolean;
  /** Whether the command checks no other spec, which might reject the same settings. */
  readonly isOnlySpec: boolean;
  /** The scopes that the check has completed before. */
  readonly finishedScopes?: readonly (string | undefined)[];
}

/** What to do and what that gives up, followed by any command. */
export type SuggestedStep = readonly [advice: string, ...command: string[]];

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

/** The command that repeats a search, with any options that replace one setting; none if no command selects just this spec. */
export function commandToRepeat(
  { spec, scope, usesSymmetry, isOnlySpec }: UnfinishedScope,
  setting = '',
  options: readonly string[] = [],
): readonly string[] {
  if (!isOnlySpec && isNamedByFile(spec)) return [];
  const { [setting]: _, ...set } = scope.set ?? {};
  const symmetry = usesSymmetry ? [] : ['--symmetry', 'off'];
  return [checkCommand(spec, { ...scope, set }, [...options, ...symmetry])];
}
