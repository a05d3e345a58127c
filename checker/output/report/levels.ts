/** Says which levels a search of re-executed code has completed, and which settings give a verdict on those alone. */

import { fromKeys } from '../../language/collections.ts';
import { settingOfBound } from '../../language/model/model.ts';
import type {
  CheckResult,
  LevelProgress,
  ScheduleCoverage,
  SearchLevel,
  SearchProgress,
} from '../../search/engine/result.ts';
import { pluralise } from '../text/numbers.ts';

/** Writes settings as the user would pass them. */
type SettingsText = (settings: Readonly<Record<string, number>>) => string;

const asOptions: SettingsText = (settings) =>
  Object.entries(settings)
    .map(([name, value]) => `--set ${name}=${value}`)
    .join(' ');

const NEED_MORE = 'Bugs exist that need more, and such a pass misses them.';

const deviationsText = (deviations: number): string =>
  deviations === 0 ? 'no deviation' : `up to ${pluralise(deviations, 'deviation')}`;

const costText = (cost: number, hasWaits: boolean): string =>
  hasWaits
    ? pluralise(cost, 'preemption, wait or fault', 'preemptions, waits or faults')
    : pluralise(cost, 'preemption or fault', 'preemptions or faults');

/**
 * Sentences on the interleavings that an unfinished search of async code did complete; none for a search of states.
 * @param settings all those of the spec
 */
export function progressNotes(
  { reexecution }: Pick<CheckResult, 'reexecution'>,
  settings: object,
  textOf = asOptions,
): readonly string[] {
  if (reexecution === undefined) return [];
  const { awaited, completedCost, completedLevel } = reexecution;
  const setting = settingOfBound('maxLevel', settings);
  const [first = firstLevelNote(completedCost), ...others] = completedLevel
    ? [networkNote(completedLevel, setting, textOf)]
    : coverageNotes(reexecution, setting, textOf);
  return [awaited ? `The check was still waiting for ${awaited}. ${first}` : first, ...others];
}

const firstLevelNote = (cost: number): string =>
  cost < 0
    ? 'Not even the interleavings without preemptions were completed.'
    : 'Every interleaving without preemptions or faults was run.';

const levelAdvice = (line: string): string => `For a pass at this level, use ${line}. ${NEED_MORE}`;

function networkNote({ deviations, waits }: SearchLevel, setting: string, textOf: SettingsText) {
  const note = `Every execution within the bounds that has ${deviationsText(deviations)} was run`;
  return waits === 'short'
    ? `${note}, but only with short waits beside fast heartbeats.`
    : `${note}. ${levelAdvice(textOf({ [setting]: deviations }))}`;
}

/** The level 0 has no race, so it is not worth a pass. */
function coverageNotes(
  { completedCost, withoutWaits }: ScheduleCoverage,
  setting: string,
  textOf: SettingsText,
): readonly string[] {
  const levelNotes = (cost: number, hasWaits: boolean, condition = '', others = {}) => {
    if (cost <= 0) return [];
    const advice = levelAdvice(textOf({ [setting]: cost, ...others }));
    return [
      `Every interleaving with up to ${costText(cost, hasWaits)} in total was run${condition}. ${advice}`,
    ];
  };
  if (withoutWaits === undefined) return levelNotes(completedCost, false);
  const noWaits = fromKeys(withoutWaits.budgets, () => 0);
  if (withoutWaits.completedCost !== 'all')
    return levelNotes(withoutWaits.completedCost, false, ', but only without waits', noWaits);
  return [
    `The search without waits is complete. To select it, use ${textOf(noWaits)}. Such a pass misses the bugs that need a late start or a slow call.`,
    ...levelNotes(completedCost, true),
  ];
}

function currentLevelText({ current, hasShortWaits }: LevelProgress): string {
  const { deviations, waits } = current;
  const text = deviations === 0 ? 'no deviation' : pluralise(deviations, 'deviation');
  return hasShortWaits ? `${text}, ${waits} waits` : text;
}

/** Names the level that is running. @param levels present on a network */
export function runningLevelText(
  { completedCost, withoutWaits }: ScheduleCoverage,
  levels: LevelProgress | undefined,
): string {
  if (levels) return `now with ${currentLevelText(levels)}`;
  const cost = withoutWaits?.completedCost ?? completedCost;
  return cost === 'all'
    ? `complete without waits, now at level ${completedCost + 1}`
    : `now with ${costText(cost + 1, false)} in total`;
}

/** Says which levels a running search has completed, and how to get a verdict sooner. @param levels present on a network */
export function levelNotices(
  coverage: NonNullable<SearchProgress['coverage']>,
  levels: LevelProgress | undefined,
): readonly string[] {
  const { levelSetting } = coverage;
  if (levels === undefined) return coverageNotes(coverage, levelSetting, asOptions);
  const { completed, bound, hasShortWaits } = levels;
  if (completed === undefined) return [];
  const { deviations, waits } = completed;
  const canStop = bound > deviations;
  const remedies = [
    ...(hasShortWaits ? ['lengthen the heartbeats'] : []),
    ...(canStop ? [`use ${asOptions({ [levelSetting]: deviations })}`] : []),
  ];
  const sentences = [
    `Completed: ${deviationsText(deviations)}${hasShortWaits ? `, ${waits} waits` : ''}.`,
    `Next: ${currentLevelText(levels)}.`,
    ...(remedies.length > 0 ? [`For a verdict sooner, ${remedies.join(', or ')}.`] : []),
    ...(canStop ? [NEED_MORE] : []),
  ];
  return [sentences.join(' ')];
}
