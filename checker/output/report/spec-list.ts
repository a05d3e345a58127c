/** Formats the list of a project's specs, which the command line prints to show what can be checked. */

import { groupBy } from '../../language/collections.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { compareNaturally } from '../../language/values/sort-by-key.ts';
import { maxLength, wrapAfter } from '../text/layout.ts';
import { checkCommand } from './check-command.ts';
import { executable } from './command-line.ts';

/** Groups specs by section, ordered by name with numbers in numeric order. Specs without a section come last, under an empty name. */
export const groupBySection = <Item extends { readonly section?: string | undefined }>(
  specs: readonly Item[],
): readonly (readonly [section: string, specs: readonly Item[]])[] =>
  [...groupBy(specs, ({ section = '' }) => section)].sort(
    ([a], [b]) => Number(a === '') - Number(b === '') || compareNaturally(a, b),
  );

/** The name and description of each spec. Sections have headings, if there are several. It ends with a command to try. */
export function specList(specs: readonly Spec[]): string {
  const sections = groupBySection(specs);
  const first = sections[0]?.[1][0];
  if (first === undefined)
    return `There are no specs in specs/. To add an example: ${executable()} init\n`;
  return sections
    .flatMap(([section, members]) =>
      sections.length > 1
        ? ['', escapeInvisible(section || 'Other specs'), ...specLines(members, '  ')]
        : specLines(members, ''),
    )
    .concat('', escapeInvisible(`To check one: ${checkCommand(first, {})}`))
    .map((line) => `${line.trimEnd()}\n`)
    .join('');
}

function specLines(specs: readonly Spec[], indent: string): readonly string[] {
  const width = maxLength(specs.map(({ name }) => name));
  return specs.flatMap(({ name, about }) => wrapAfter(`${indent}${name.padEnd(width)}  `, about));
}

/** The list of specs for `--format json`. */
export const jsonSpecList = (specs: readonly Spec[]): object => ({
  specs: specs.map(({ name, about, properties, parameters, variants }) => ({
    name,
    about,
    properties: properties.map((property) => property.name),
    parameters,
    variants: Object.entries(variants).map(([variant, { violates }]) => ({
      name: variant,
      violates,
    })),
  })),
});
