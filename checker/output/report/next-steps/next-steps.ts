/** Suggests what to do after an unfinished search. Each step follows from what that search saw; none is tried, so the report comes at once. */

import { chooseSearch } from '../../../search/check.ts';
import { areMessagesLargest } from '../../../search/engine/state-parts.ts';
import { limitGrowth } from './growth.ts';
import { declareSymmetry, useFewerProcesses } from './roles.ts';
import {
  configureWith,
  lineToRepeat,
  type SuggestedStep,
  type UnfinishedScope,
} from './unfinished-scope.ts';

const MAX_STEPS = 3;

/** The steps that cannot hide a bug come first. */
const STEPS = [allowAnyNetwork, declareSymmetry, limitGrowth, useFewerProcesses];

/** A paragraph for each step, whose lines after the first are to be pasted. It calls the model, so it must run in a macrotask. */
export const describeNextSteps = (search: UnfinishedScope): readonly string[] =>
  STEPS.flatMap((suggest) => suggest(search)?.join('\n') ?? [])
    .slice(0, MAX_STEPS)
    .map((text, index) => `${index === 0 ? 'Next step' : 'Or'}: ${text}`);

/** Whether messages are the largest parts of the state, and `network=any` would decide every property. */
export function suitsAnyNetwork(
  search: Omit<UnfinishedScope, 'usesSymmetry' | 'isOnlySpec'>,
): boolean {
  if (!areMessagesLargest(search.parts) || search.readsEnvironment) return false;
  const scope = configureWith(search, { network: 'any' });
  if (scope === undefined) return false;
  const kind = chooseSearch(scope);
  const decidesAll = !scope.properties.some((property) => kind.whyUndecidable?.(property));
  return decidesAll && kind !== chooseSearch(search.scope);
}

export const ANY_NETWORK_ADVICE =
  'Messages are the largest parts of the state, so --set network=any may take far fewer states. A violation may then need loss, duplication or reordering that the spec excludes.';

function allowAnyNetwork(search: UnfinishedScope): SuggestedStep | undefined {
  if (!suitsAnyNetwork(search)) return undefined;
  return [ANY_NETWORK_ADVICE, lineToRepeat(search, ['network', 'any'], ['--set', 'network=any'])];
}
