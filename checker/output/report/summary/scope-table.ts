/** Formats the table that shows which combination of settings each scope of a check had. */

import { minBy, sumOf } from '../../../language/collections.ts';
import { lineWidth, maxLength, table, wrapAfter, wrapItems } from '../../text/layout.ts';

/** A parameter, a bound or the network, with its value in each scope: `3`, or `≤ 2`. */
export interface Setting {
  readonly kind: 'parameters' | 'bounds' | 'network';
  readonly name: string;
  readonly values: readonly string[];
}

/** The columns of settings may take this share of a line. */
const MAX_COLUMNS_SHARE = 0.45;

/** The column of names may always take this share of a line. A longer name may get a line of its own. */
const MIN_NAME_SHARE = 0.38;

/** A table gives up columns to save lines, but not these first ones. */
const MIN_COLUMNS = 2;

const INDENT = '  ';

/** The value that a setting has in most scopes. */
export const usualValue = ({ values }: Setting): string =>
  minBy(values, (value) => values.filter((other) => other !== value).length) ?? '';

/** `servers = 3`, or `maxTerm ≤ 2`. */
export const settingText = (setting: Setting, value = usualValue(setting)): string =>
  `${setting.name} ${setting.kind === 'bounds' ? '' : '= '}${value}`;

const variety = ({ values }: Setting): number => new Set(values).size;

export const differsByScope = (setting: Setting): boolean => variety(setting) > 1;

const widthOf = ({ name, values }: Setting): number => maxLength([name, ...values]) + 2;

const isSwitch = ({ values }: Setting): boolean => values.includes('true');

/**
 * Lays out the table in as few lines as possible. Of the settings that differ between scopes, those with the most values get a column.
 * @param faults the faults of each scope; empty if all have the same
 */
export function scopeTable(names: string[], settings: Setting[], faults: string[]) {
  const ranked = settings
    .filter(differsByScope)
    .sort((a, b) => variety(b) - variety(a) || Number(isSwitch(a)) - Number(isSwitch(b)))
    .filter(
      (_, index, all) => sumOf(all.slice(0, index + 1), widthOf) <= MAX_COLUMNS_SHARE * lineWidth(),
    );
  const layoutWith = (count: number) => {
    const columns = settings.filter((setting) => ranked.slice(0, count).includes(setting));
    return { columns, lines: tableLines(names, settings, columns, faults) };
  };
  const layouts = ranked.map((_, dropped) =>
    layoutWith(Math.max(MIN_COLUMNS, ranked.length - dropped)),
  );
  return minBy(layouts, ({ lines }) => lines.length) ?? layoutWith(0);
}

/**
 * One row for each scope. It ends with the scope's faults, and with its exceptions: the unusual values of settings that have no column.
 * A switch that is on is shown by its name alone, as in diagrams.
 */
function tableLines(
  names: string[],
  settings: Setting[],
  columns: Setting[],
  faults: string[],
): string[] {
  const others = settings.filter(
    (setting) => differsByScope(setting) && !columns.includes(setting),
  );
  const endings = names.map((_, row) => {
    const exceptions = others.filter((setting) => setting.values[row] !== usualValue(setting));
    const texts = exceptions.map((setting) =>
      setting.values[row] === 'true' ? setting.name : settingText(setting, setting.values[row]),
    );
    return [faults[row] ?? [], texts].flat().join('; ');
  });
  const heading = [faults.length && 'max. faults', others.length && 'settings'].filter(Boolean);
  const room = Math.max(
    MIN_NAME_SHARE * lineWidth(),
    lineWidth() - sumOf(columns, widthOf) - maxLength(endings) - 2,
  );
  const fits = (name = '') => INDENT.length + name.length <= room;
  const rows = names.map((name, row) => [
    fits(name) ? INDENT + name : '',
    ...columns.map(({ values }) => values[row]?.replace('≤ ', '') ?? ''),
  ]);
  const starts = table([
    ['  scope (one search each)', ...columns.map(({ name }) => name)],
    ...rows,
  ]);
  return starts.flatMap((start, row) => [
    ...(fits(names[row - 1]) ? [] : wrapAfter(INDENT, names[row - 1] ?? '')),
    ...withEnding(start, endings[row - 1] ?? heading.join('; ')),
  ]);
}

/** Appends the last cell to a row, with line breaks after commas and semicolons. */
const withEnding = (start: string, ending: string): readonly string[] =>
  wrapItems(ending.split(/(?<=[,;]) /), lineWidth() - start.length - 2).map((line, index) =>
    `${index === 0 ? start : ' '.repeat(start.length)}  ${line}`.trimEnd(),
  );
