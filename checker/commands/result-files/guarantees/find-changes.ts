/** Finds the changes to the guarantees of a project's specs, each with its place in the source. */

import type { Spec } from '../../../language/spec/spec.ts';
import type { GuaranteeChange } from '../../../output/report/guarantees/changes.ts';
import { type Guarantees, hasGuarantees } from '../../../output/report/spec-results.ts';
import type { Files } from '../../io/files.ts';
import { RESULTS, readResults } from '../results-json.ts';
import { compareGuarantees } from './compare-guarantees.ts';

/**
 * Compares specs with `results.json`. Results of an earlier format have no guarantees to compare.
 * @param allNames the names of all specs, including those that are not checked; undefined if there may be others
 */
export function findChanges(
  current: ReadonlyMap<Spec, Guarantees>,
  allNames: readonly string[] | undefined,
  files: Files,
): readonly GuaranteeChange[] {
  return (readResults(files) ?? []).filter(hasGuarantees).flatMap((before) => {
    const name = before.spec;
    if (allNames?.includes(name) === false)
      return [{ spec: name, kind: 'removed', text: 'the whole spec', location: { file: RESULTS } }];
    const [spec, now] = [...current].find(([candidate]) => candidate.name === name) ?? [];
    if (spec === undefined || now === undefined) return [];
    return compareGuarantees(spec, before, now).map(([kind, text, ...words]) => {
      return { spec: name, kind, text, location: locate(words, spec, files) };
    });
  });
}

/** The declaration of the property with this name, or the spec's first line with these words, or else its start. Without words, its file. */
function locate(words: readonly string[], spec: Spec, files: Files): GuaranteeChange['location'] {
  const property = spec.properties.find(({ name }) => name === words[0]);
  if (property && 'declaration' in property) return property.declaration?.location;
  const start = spec.declaration.location;
  if (start === undefined || words.length === 0) return start && { file: start.file };
  const lines = (files.read(start.file) ?? '').split('\n').slice(start.line - 1);
  const offset = lines.findIndex((text) => words.every((word) => text.includes(word)));
  return { ...start, line: start.line + Math.max(0, offset) };
}
