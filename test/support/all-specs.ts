import { resolve } from 'node:path';
import type { Spec } from '../../checker/index.ts';
import { exportedSpecs } from '../../checker/language/spec/exported-specs.ts';
import { entriesIn } from './source-files.ts';

/** Every spec in specs/ and its sub-folders, as the command line finds them. */
export const allSpecs: readonly Spec[] = exportedSpecs(
  Object.fromEntries(
    await Promise.all(
      entriesIn('specs')
        .filter((path) => path.endsWith('.ts'))
        .sort()
        .map(async (path) => [path, await import(resolve(path))]),
    ),
  ),
);
