/** Formats the list of a project's specs, which the command line prints to show what can be checked. */

import type { Spec } from '../../language/spec/spec.ts';
import { clip, table, WIDTH } from './layout.ts';
import { pluralise } from './numbers.ts';

/** One line for each spec: its name, its number of variants and its description. */
export function specList(specs: readonly Spec[]): string {
  if (specs.length === 0)
    return 'There are no specs in specs/. To add an example: npx holds init\n';
  const rows = specs.map(({ name, variants, about }) => [
    name,
    pluralise(Object.keys(variants).length, 'variant'),
    about,
  ]);
  return table(rows, [1])
    .map((line) => `${clip(line.trimEnd(), WIDTH).trimEnd()}\n`)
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
