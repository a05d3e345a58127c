/**
 * Formats the parts of a report that describe a spec's scopes: the size of each search, and the guarantees of those with `network: 'any'`.
 */

import { UNLIMITED } from '../../language/model/parameters.ts';
import { formatSetting, headingSettings } from '../../language/spec/heading-settings.ts';
import { joinNames } from '../../language/values/format.ts';
import type { CheckResult } from '../../search/engine/result.ts';
import { isWitness } from '../../search/semantics/judge.ts';
import { count, counted, duration } from './figures.ts';
import { hanging, table } from './layout.ts';
import { sizeOf } from './outcome.ts';

/** Whether a result combines several scopes. */
export const isOfSeveral = ({ scope, scopes }: CheckResult): boolean =>
  scope === undefined && scopes !== undefined;

/** The results of the scopes that a result combines, or else the result itself. */
export const searchesOf = (result: CheckResult): readonly CheckResult[] =>
  isOfSeveral(result) ? (result.scopes ?? []) : [result];

/**
 * One line with the size of each scope, if there are several.
 * @param isDetailed whether to add the settings in which the scopes differ, and the number of transitions that bounds pruned
 */
export function scopes(result: CheckResult, isDetailed: boolean): readonly string[] {
  const all = isOfSeveral(result) ? (result.scopes ?? []) : [];
  const rowOf = (one: CheckResult) => [
    one.scope ?? '',
    sizeOf(one),
    duration(one.seconds),
    one.complete ? '' : 'incomplete',
  ];
  const lines = table(all.map(rowOf), [1, 2]).map((line) => `  ${line}`.trimEnd());
  if (!isDetailed) return lines;
  return all.flatMap(({ parameters, limits }, at) => {
    const settings = headingSettings(parameters).filter(([name, value]) =>
      all.some((other) => other.parameters[name] !== value),
    );
    const cuts = limits
      .filter(({ cut }) => cut > 0)
      .map(({ name, cut }) => `${count(cut)} by ${name}`);
    return [
      lines[at]!,
      ...hanging('      ', settings.map(formatSetting).join(', ')),
      ...(cuts.length === 0 ? [] : hanging('      transitions pruned: ', cuts.join(', '))),
    ];
  });
}

/** Sentences on the properties that the scopes with `network: 'any'` proved, and on those that they skipped. */
export function anyNetworkRemarks(result: CheckResult): readonly string[] {
  const all = searchesOf(result);
  const searches = all.filter(({ isCovering }) => isCovering);
  if (searches.some(({ stopped }) => stopped !== undefined && stopped !== 'interrupted'))
    return [MAY_NOT_END];
  const complete = searches.filter((one) => one.complete);
  if (complete.length === 0) return [];
  const skipped = new Map(
    complete.flatMap(({ properties }) =>
      properties.flatMap((one) => (one.isSkipped ? [[one.name, one] as const] : [])),
    ),
  );
  const isOpen = (name: string) =>
    result.properties.some((one) => one.name === name && one.isSkipped);
  const listed = (areOpen: boolean) =>
    joinNames(
      [...skipped.values()]
        // Where other scopes exist, only those count for the witnesses.
        .filter(({ name, kind }) => isOpen(name) === areOpen && (areOpen || !isWitness(kind)))
        .map(({ name, reason }) => `"${name}" (${reason})`),
      'conjunction',
      Infinity,
    );
  const [open, elsewhere] = [listed(true), listed(false)];
  return [
    ...proved(complete, complete.length < all.length),
    ...(elsewhere === '' ? [] : [`Only the other scopes check ${elsewhere}.`]),
    ...(open === ''
      ? []
      : [
          `A search with network=any does not decide ${open}. To check these too, use a scope with another network.`,
        ]),
  ];
}

const MAY_NOT_END =
  'The search with network=any did not finish. The protocol may rely on ordered or exactly-once delivery, since duplicates can then lead to endlessly many states. Otherwise, try fewer processes or lower bounds.';

function proved(searches: readonly CheckResult[], areThereOthers: boolean): readonly string[] {
  const holding = searches[0]!.properties.filter((_, at) =>
    searches.every(({ properties }) => properties[at]?.status === 'holds'),
  );
  if (holding.length === 0) return [];
  const isUnlimited = (fault: string) =>
    searches.every(({ parameters }) => parameters[fault] === UNLIMITED);
  const crashes =
    isUnlimited('crash') && isUnlimited('restart')
      ? ', and any number of crashes and restarts'
      : '';
  const where = areThereOthers
    ? `In ${searches.length === 1 ? 'scope' : 'the scopes'} ${joinNames(searches.map(({ scope }) => `'${scope}'`))}, `
    : '';
  const subject = `${counted(holding.length, 'safety property', 'safety properties')} ${holding.length === 1 ? 'holds' : 'hold'}`;
  return [`${where}${subject} for any number of lost, duplicated and delayed messages${crashes}.`];
}
