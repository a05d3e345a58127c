/** Decides which pages of specs are written and compared. A project need not have them, and its own README files are left alone. */

import { configureScopes } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { specPage } from '../../output/report/guarantees/spec-page.ts';
import { diagramOf, type Regression } from '../../output/report/regression.ts';
import type { SpecResults } from '../../output/report/spec-results.ts';
import type { Io } from '../io/io.ts';
import { folderOf, isOwnPage, PAGE, type TextFile } from './counterexample-files.ts';

/** The page of a spec whose checks are all as expected; none if it must not be touched. */
export function pageFiles(
  spec: Spec,
  results: SpecResults,
  rows: readonly Regression[],
  update: boolean,
  { files }: Io,
): readonly TextFile[] {
  const path = `${folderOf(spec.name)}/${PAGE}`;
  const exists = files.list(folderOf(spec.name)).some((name) => /^readme\.md$/i.test(name));
  if (exists ? !isOwnPage(path, files) : !update) return [];
  const evidence = rows
    .filter(({ report: { result } }) => result.spec === spec.name && result.variant !== undefined)
    .map((row) => ({ command: row.command, diagram: diagramOf(row) }));
  const text = () => specPage(spec, results, configureScopes(spec)[0]!.properties, evidence);
  return [{ path, text }];
}
