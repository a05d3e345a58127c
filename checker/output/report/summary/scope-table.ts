/** Formats the table that shows which combination of settings each scope of a check had. */

import { minBy, sumOf } from '../../../language/collections.ts';
import { maxLength, table, WIDTH, wrapAfter, wrapItems } from '../layout.ts';

/** A parameter, a bound or the network, with its value in each scope: `3`, or `≤ 2`. */
export interface Setting {
  readonly kind: 'parameters' | 'bounds' | 'network';
  readonly name: string;
  readonly values: readonly string[];
}

/** The most space that the columns of settings may take together. */
const MAX_COLUMNS_WIDTH = 40;

/** The column of names leaves room for the faults, but may always be this wide. A longer name gets a line of its own. */
const MIN_NAME_WIDTH = 36;

const INDENT = '    ';

/** The value that a setting has in most scopes. */
export const usualValue = ({ values }: Setting): string =>
  minBy(values, (value) => values.filter((other) => other !== value).length) ?? '';

/** `servers = 3`, or `maxTerm ≤ 2`. */
export const settingText = (setting: Setting, value = usualValue(setting)): string =>
  `${setting.name} ${setting.kind === 'bounds' ? '' : '= '}${value}`;

const variety = ({ values }: Setting): number => new Set(values).size;

const differsByScope = (setting: Setting): boolean => variety(setting) > 1;

const widthOf = ({ name, values }: Setting): number => maxLength([name, ...values]) + 2;

/** The settings that get a column: of those that differ between scopes, the ones with the most values, as far as they fit. */
export const columnsOf = (settings: readonly Setting[]): readonly Setting[] =>
  settings
    .filter(differsByScope)
    .sort((a, b) => variety(b) - variety(a))
    .filter((_, index, ranked) => sumOf(ranked.slice(0, index + 1), widthOf) <= MAX_COLUMNS_WIDTH);

/**
 * One row for each scope. It ends with the scope's faults, and with its exceptions: the unusual values of settings that have no column.
 * A switch that is on is shown by its name alone, as in diagrams.
 * @param faults the faults of each scope; empty if all have the same
 */
export function scopeTable(names: string[], settings: Setting[], faults: string[]): string[] {
  const columns = settings.filter((setting) => columnsOf(settings).includes(setting));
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
  const heading = [faults.length && 'faults', others.length && 'other settings'].filter(Boolean);
  const room = Math.max(MIN_NAME_WIDTH, WIDTH - sumOf(columns, widthOf) - maxLength(endings) - 2);
  const fits = (name = '') => INDENT.length + name.length <= room;
  const rows = names.map((name, row) => [
    fits(name) ? INDENT + name : '',
    ...columns.map(({ values }) => values[row] ?? ''),
  ]);
  const starts = table([['  scopes', ...columns.map(({ name }) => name)], ...rows]);
  return starts.flatMap((start, row) => [
    ...(fits(names[row - 1]) ? [] : wrapAfter(INDENT, names[row - 1] ?? '')),
    ...withEnding(start, endings[row - 1] ?? heading.join('; ')),
  ]);
}

/** Appends the last cell to a row, with line breaks after commas and semicolons. */
const withEnding = (start: string, ending: string): readonly string[] =>
  wrapItems(ending.split(/(?<=[,;]) /), WIDTH - start.length - 2).map((line, index) =>
    `${index === 0 ? start : ' '.repeat(start.length)}  ${line}`.trimEnd(),
  );
