/** Formats the list of a project's specs, which the command line prints to show what can be checked. */

import { groupBy } from '../../language/collections.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { compareNaturally } from '../../language/values/sort-by-key.ts';
import { executable } from './command-line.ts';
import { clip, lineWidth, table } from './layout.ts';
import { pluralise } from './numbers.ts';

/** Groups specs by section, ordered by name with numbers in numeric order. Specs without a section come last, under an empty name. */
export const groupBySection = <Item extends { readonly section?: string | undefined }>(
  specs: readonly Item[],
): readonly (readonly [section: string, specs: readonly Item[]])[] =>
  [...groupBy(specs, ({ section = '' }) => section)].sort(
    ([a], [b]) => Number(a === '') - Number(b === '') || compareNaturally(a, b),
  );

/** One line for each spec: its name, its number of variants and its description. Sections have headings, if there are several. */
export function specList(specs: readonly Spec[]): string {
  if (specs.length === 0)
    return `There are no specs in specs/. To add an example: ${executable()} init\n`;
  const rows = specs.map(({ name, variants, about }) => [
    name,
    pluralise(Object.keys(variants).length, 'variant'),
    about,
  ]);
  const sections = groupBySection(specs);
  const lines = table(rows, [1]).map((line) => (sections.length > 1 ? `  ${line}` : line));
  return sections
    .flatMap(([section, members]) => [
      ...(sections.length > 1 ? ['', escapeInvisible(section || 'Other specs')] : []),
      ...members.map((spec) => lines[specs.indexOf(spec)] ?? ''),
    ])
    .map((line) => `${clip(line.trimEnd(), lineWidth()).trimEnd()}\n`)
    .join('');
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
