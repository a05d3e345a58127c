import { syncBuiltinESMExports } from 'node:module';

/**
 * Replaces exports of a built-in module for the rest of the process, so only a file with a process of its own may call it. Unlike
 * `vi.mock`, it also reaches the built checker, which Vitest does not transform.
 */
export function replaceExports<Module extends object>(
  module: Module,
  replacements: Partial<Record<keyof Module, unknown>>,
): void {
  Object.assign(module, replacements);
  syncBuiltinESMExports();
}
