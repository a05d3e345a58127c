import type { Spec } from '../../language/spec/spec.ts';
import { counted } from './figures.ts';
import { clip, table, WIDTH } from './layout.ts';

/** The list of specs, one line each: name, number of variants, and what it is about. */
export function listing(specs: readonly Spec[]): string {
  if (specs.length === 0)
    return 'There are no specs in specs/. To add an example: npx holds init\n';
  const rows = specs.map(({ name, variants, about }) => [
    name,
    counted(Object.keys(variants).length, 'variant'),
    about,
  ]);
  return table(rows, [1])
    .map((line) => `${clip(line.trimEnd(), WIDTH).trimEnd()}\n`)
    .join('');
}

/** The list of specs for `--format json`. */
export const jsonListing = (specs: readonly Spec[]): object => ({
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
