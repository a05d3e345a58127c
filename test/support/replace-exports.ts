import { syncBuiltinESMExports } from 'node:module';

/**
 * Replaces exports of a built-in module for the rest of the process, so a file that shares its process must put them back. Unlike
 * `vi.mock`, it also reaches the built checker, which Vitest does not transform.
 */
export function replaceExports<Module extends object>(
  module: Module,
  replacements: Partial<Record<keyof Module, unknown>>,
): void {
  Object.assign(module, replacements);
  syncBuiltinESMExports();
}
