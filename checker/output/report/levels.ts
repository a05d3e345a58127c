/** What the command says about the levels of a search on a network. */

import type { LevelProgress, SearchLevel } from '../../search/engine/result.ts';
import { pluralise } from '../text/numbers.ts';

const deviationsText = (deviations: number): string =>
  deviations === 0 ? 'no deviation' : `up to ${pluralise(deviations, 'deviation')}`;

/** Says how far an unfinished search has come. */
export function levelNote({ deviations, waits }: SearchLevel): string {
  const limit = waits === 'short' ? ', but only with short waits beside fast heartbeats' : '';
  return `Every execution within the bounds that has ${deviationsText(deviations)} was run${limit}.`;
}

/** Names the level that is running. */
export function currentLevelText({ current, hasShortWaits }: LevelProgress): string {
  const { deviations, waits } = current;
  const text = deviations === 0 ? 'no deviation' : pluralise(deviations, 'deviation');
  return hasShortWaits ? `${text}, ${waits} waits` : text;
}

/** Says which level a running search has completed, and how to get a verdict sooner. Undefined during the first level. */
export function levelNotice(progress: LevelProgress): string | undefined {
  const { completed, bound, hasShortWaits } = progress;
  if (completed === undefined) return undefined;
  const { deviations, waits } = completed;
  const [setting, limit] = bound;
  const remedies = [
    ...(limit > deviations ? [`use --set ${setting}=${deviations}`] : []),
    ...(hasShortWaits ? ['lengthen the heartbeats'] : []),
  ];
  return [
    `Completed: ${deviationsText(deviations)}${hasShortWaits ? `, ${waits} waits` : ''}.`,
    `Next: ${currentLevelText(progress)}.`,
    ...(remedies.length > 0 ? [`For a verdict sooner, ${remedies.join(', or ')}.`] : []),
  ].join(' ');
}
