/** Loads the catalogue of a release, and finds those of its specs and scopes that a later catalogue repeats. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { buildSync } from 'esbuild';
import type { Files } from '../../checker/commands/io/files.ts';
import { compareGuarantees } from '../../checker/commands/result-files/guarantees/compare-guarantees.ts';
import {
  RESULTS,
  readResults,
  resultsFiles,
} from '../../checker/commands/result-files/results-json.ts';
import { minBy } from '../../checker/language/collections.ts';
import { exportedSpecs } from '../../checker/language/spec/exported-specs.ts';
import type { Spec } from '../../checker/language/spec/spec.ts';
import { hasGuarantees, type SpecResults } from '../../checker/output/report/spec-results.ts';

/** A spec of a catalogue. */
export interface Entry {
  readonly project: string;
  readonly spec: Spec;
  /** The code of its module with all imports but the checker and packages. */
  readonly code: string;
  readonly results: SpecResults;
}

export const filesOf = (project: string): Pick<Files, 'read'> => ({
  read: (path) =>
    existsSync(join(project, path)) ? readFileSync(join(project, path), 'utf8') : undefined,
});

export async function entriesOf(project: string): Promise<readonly Entry[]> {
  const saved = readResults(filesOf(project));
  const modules = readdirSync(join(project, 'specs'), { recursive: true, encoding: 'utf8' });
  const entries: Entry[] = [];
  for (const module of modules.filter((name) => name.endsWith('.ts')).sort()) {
    const file = join(project, 'specs', module);
    for (const spec of exportedSpecs({ [module]: await import(file) })) {
      const results = saved?.find((one) => one.spec === spec.name);
      if (results === undefined) throw new Error(`${project} has no results of ${spec.name}.`);
      entries.push({ project, spec, code: codeOf(file), results });
    }
  }
  return entries;
}

function codeOf(file: string): string {
  const { outputFiles } = buildSync({
    entryPoints: [file],
    bundle: true,
    write: false,
    format: 'esm',
    minifyWhitespace: true,
    packages: 'external',
    external: ['*/checker/index.ts'],
    // The projects of earlier releases have no tsconfig.json.
    tsconfigRaw: {},
  });
  return outputFiles.map(({ text }) => text).join();
}

/** Whether a later spec has the same code and guarantees, and `--all` would accept its results in place of the earlier ones. */
export function isRepeatedBy({ project, spec, code, results }: Entry, later: Entry): boolean {
  if (spec.name !== later.spec.name || code !== later.code) return false;
  const { isEquivalent } = resultsFiles([spec], false, [later.results], filesOf(project));
  return (
    isEquivalent(RESULTS, '') === true &&
    hasGuarantees(results) &&
    hasGuarantees(later.results) &&
    compareGuarantees(spec, results, later.results).length === 0
  );
}

export type SavedScope = SpecResults['scopes'][number];

const searchOf = ({ network }: SpecResults, scope: SavedScope) => {
  const { parameters, states, transitions, depth, cells } = scope;
  return { network, parameters, states, transitions, depth, cells };
};

/** A built-in property has no digest, and is identified by its name. */
const digestsOf = ({ properties }: SpecResults, scope: SavedScope) =>
  properties.map(({ name, digest }) => scope.properties?.[name] ?? digest ?? name);

/** Whether a later copy of the spec has a scope with the same settings and counts, and with all the properties of this one. */
function isScopeRepeatedBy(results: SpecResults, scope: SavedScope, later: SpecResults): boolean {
  const digests = digestsOf(results, scope);
  return (
    results.spec === later.spec &&
    later.scopes.some(
      (other) =>
        isDeepStrictEqual(searchOf(results, scope), searchOf(later, other)) &&
        digests.every((digest) => digestsOf(later, other).includes(digest)),
    )
  );
}

/** The scopes of an old spec that no later copy repeats, and in any case its smallest, so that its own code still runs. */
export function scopesToSearch(
  results: SpecResults,
  later: readonly SpecResults[],
): readonly SavedScope[] {
  const smallest = minBy(results.scopes, ({ transitions, cells }) =>
    cells === undefined ? transitions : Infinity,
  );
  return results.scopes.filter(
    (scope) => scope === smallest || !later.some((copy) => isScopeRepeatedBy(results, scope, copy)),
  );
}
