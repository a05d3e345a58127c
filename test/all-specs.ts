import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Spec } from '../checker/index.ts';
import { exportedSpecs } from '../checker/language/spec/exported-specs.ts';

/** Every spec in specs/ and its sub-folders, as the command line finds them. */
export const allSpecs: readonly Spec[] = exportedSpecs(
  Object.fromEntries(
    await Promise.all(
      readdirSync('specs', { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.ts'))
        .sort()
        .map(async (name) => [`specs/${name}`, await import(resolve('specs', name))]),
    ),
  ),
);
