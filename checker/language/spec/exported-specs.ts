import type { Spec } from './spec.ts';

/**
 * The specs that some modules export, alone or in a list, each once, with the file of the first that exports it. One that exports it alone
 * comes before those with lists.
 */
export function exportedSpecs(modules: Readonly<Record<string, object>>): readonly Spec[] {
  const files = new Map<Spec, string>();
  const add = (file: string, exported: readonly unknown[]) => {
    for (const one of exported) if (isSpec(one) && !files.has(one)) files.set(one, file);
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
  typeof value === 'object' &&
  value !== null &&
  ['name', 'about', 'model', 'properties', 'parameters', 'variants'].every(
    (field) => field in value,
  );
