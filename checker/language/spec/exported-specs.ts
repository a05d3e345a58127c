import { isObject } from '../validators.ts';
import type { Spec } from './spec.ts';

/**
 * Finds the specs that the user's modules export, alone or in an array. Each is returned once, with the first file that exports it. A file
 * that exports it alone takes precedence over those with arrays.
 */
export function exportedSpecs(modules: Readonly<Record<string, object>>): readonly Spec[] {
  const files = new Map<Spec, string>();
  const add = (file: string, values: readonly unknown[]) => {
    for (const value of values) if (isSpec(value) && !files.has(value)) files.set(value, file);
  };
  const all = Object.entries(modules).map(
    ([file, module]) => [file, Object.values(module)] as const,
  );
  for (const [file, values] of all) add(file, values);
  for (const [file, values] of all) add(file, values.filter(Array.isArray).flat());
  return [...files].map(([spec, file]) => ({ ...spec, file }));
}

/** Whether a value was made by `spec`. */
export const isSpec = (value: unknown): value is Spec =>
  isObject(value) &&
  ['name', 'about', 'model', 'properties', 'parameters', 'variants'].every(
    (field) => field in value,
  );
