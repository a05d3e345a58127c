/** Applies permutations to fairness assumptions, which may name a process through `action(name, id)`. */

import { type ModelInstance, symmetricClasses } from '../../../../language/model/instance.ts';
import type { Fairness, FairTerm } from '../../../../language/property/fairness.ts';
import type { Json } from '../../../../language/values/canonical.ts';
import { permutedKey } from './rename.ts';

/** A term as input for `permutedKey`, in which the order of the alternatives of `oneOf` does not matter. */
export function termJson(term: FairTerm): Json {
  if (typeof term === 'string') return term;
  if ('oneOf' in term) return { '#set': term.oneOf.map(termJson) };
  if ('eachChoice' in term) return ['eachChoice', termJson(term.eachChoice)];
  if ('action' in term) return ['action', term.action, ...(term.of === undefined ? [] : [term.of])];
  return { ...term };
}

/** Whether everything that is assumed of one symmetric process is assumed of the others too. */
export function isSymmetricFairness(model: ModelInstance, fairness: readonly Fairness[]): boolean {
  const assumptions = fairness.flatMap(({ strength, terms }) =>
    terms.map((term) => [strength, termJson(term)]),
  );
  const keys = new Set(assumptions.map((json) => permutedKey(json, () => undefined)));
  const survivesSwap = (one: string, other: string) => {
    const swap = (id: string) => (id === one ? other : id === other ? one : undefined);
    return assumptions.every((json) => keys.has(permutedKey(json, swap)));
  };
  return symmetricClasses(model).every((ids) =>
    ids.slice(1).every((id) => survivesSwap(String(ids[0]), String(id))),
  );
}
