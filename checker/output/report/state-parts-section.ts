/**
 * Formats the section of a report that explains a state-space explosion: where an unfinished search stopped, and which fields of the state
 * kept growing.
 */

import { isNearlyDone } from '../../search/engine/nearly-done.ts';
import type { CheckResult } from '../../search/engine/result.ts';
import { COPIES, MESSAGE, mayBeInfinite, type StatePart } from '../../search/engine/state-parts.ts';
import { clip, lineWidth, table, wrapAfter } from '../text/layout.ts';
import { count, pluralise } from '../text/numbers.ts';
import { isSettledByViolation } from './outcome.ts';

/** The number of fields to list, and of depths whose sizes are shown. */
const MAX_ROWS = 6;
const MAX_DEPTHS = 5;

/** The frontier of an unfinished search, the sizes of its last depths, and its use of memory. */
export function frontierLines(result: CheckResult): readonly string[] {
  const search = result.scopes?.find((scope) => scope.stopped !== undefined) ?? result;
  const { frontier, levels = [], bytesPerState, strategy, stopped } = search;
  if (frontier === undefined || isSettledByViolation(result)) return [];
  const last = levels.slice(-MAX_DEPTHS);
  const depths = `${count(levels.length - last.length + 1)}–${count(levels.length)}`;
  // States that were found beyond the limit are not counted.
  const size = `${stopped === 'states' ? 'at least ' : ''}${pluralise(frontier, 'state')}`;
  return table([
    ...(strategy === 'random' ? [] : [['frontier', `${size} found but not yet expanded`]]),
    ...(last.length < 2
      ? []
      : [['new states', `${last.map(count).join(' → ')} at depths ${depths}`]]),
    [
      'memory',
      `${pluralise(Math.round(bytesPerState), 'byte')} per state, including the model's values and the memo tables`,
    ],
  ]).flatMap((line) => wrapAfter('  ', line.trimEnd()));
}

/** Lists the parts with the most values, and then others that have kept growing. A protocol's network is listed by kind of message. */
export function stateFieldLines(result: CheckResult): readonly string[] {
  const { parts = [] } = result;
  // Growth is no concern in a search that is about to end.
  if (isNearlyDone(result) || isSettledByViolation(result)) return [];
  const hasKinds = parts.some(({ name }) => name === COPIES);
  const rows = parts
    .filter(({ name, values }) => values > 1 && !(hasKinds && name === 'network'))
    .filter(
      (part) => mayBeInfinite(part) || (part.name !== COPIES && !part.name.startsWith(MESSAGE)),
    )
    .filter(({ name, most }) => !name.endsWith('[]') || most[1] > 0)
    .sort((a, b) => b.values - a.values)
    .filter((part, index) => index < MAX_ROWS || mayBeInfinite(part))
    .slice(0, MAX_ROWS + 2);
  const sample = rows.find((field) => field.sample !== undefined)?.sample;
  return [
    ...table(rows.map(cellsOf)).map((line) => clip(`  ${line}`.trimEnd(), lineWidth())),
    ...(sample === undefined
      ? []
      : [`  "At least" marks a count in a sample of ${pluralise(sample, 'state')}.`]),
  ];
}

function cellsOf(field: StatePart): readonly string[] {
  const atLeast = field.sample === undefined ? '' : 'at least ';
  const growth = mayBeInfinite(field)
    ? `maximum rose repeatedly, to ${count(field.most[1])} or more`
    : '';
  return [field.name, atLeast + pluralise(field.values, 'value'), growth];
}
