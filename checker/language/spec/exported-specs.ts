import { isObject } from '../validators.ts';
import type { Spec } from './spec.ts';

/**
 * Finds the specs that the user's modules export, alone or in an array. Each is returned once, with the first file that exports it. A file
 * that exports it alone takes precedence over those with arrays.
 */
export function exportedSpecs(modules: Readonly<Record<string, object>>): readonly Spec[] {
  const files = new Map<Spec, string>();
  const add = (file: string, exported: readonly unknown[]) => {
    for (const value of exported) if (isSpec(value) && !files.has(value)) files.set(value, file);
  };
  const all = Object.entries(modules).map(
    ([file, exported]) => [file, Object.values(exported)] as const,
  );
  for (const [file, exported] of all) add(file, exported);
  for (const [file, exported] of all) add(file, exported.filter(Array.isArray).flat());
  return [...files].map(([spec, file]) => ({ ...spec, file }));
}

/** Whether a value was made by `spec`. */
export const isSpec = (value: unknown): value is Spec =>
  isObject(value) &&
  ['name', 'about', 'model', 'properties', 'parameters', 'variants'].every(
    (field) => field in value,
  );
