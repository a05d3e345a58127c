/** "Did you mean …?" suggestions for mistyped names in error messages. */

import { closest, distance } from 'fastest-levenshtein';
import { minBy } from './collections.ts';
import { ModelError } from './errors.ts';

/** The candidate most similar to a mistyped name, ignoring case; undefined if more than half of the letters differ. */
export function nearestName(name: string, candidates: readonly string[]): string | undefined {
  if (candidates.length === 0) return undefined;
  const input = name.toLowerCase();
  const known = candidates.map((candidate) => candidate.toLowerCase());
  const best = closest(input, known);
  const isSimilar = distance(input, best) <= Math.max(input.length, best.length) / 2;
  return isSimilar ? candidates[known.indexOf(best)] : undefined;
}

/** Fewer letters begin too many names. */
const MIN_PREFIX = 3;

/** The shortest candidate that begins with a name, ignoring case. */
function completionOf(name: string, candidates: readonly string[]): string | undefined {
  const prefix = name.toLowerCase();
  const completions = candidates.filter((one) => one.toLowerCase().startsWith(prefix));
  return prefix.length < MIN_PREFIX ? undefined : minBy(completions, ({ length }) => length);
}

/** ` Did you mean raft?` for the end of an error message; empty if no candidate is similar. */
export function suggestion(name: string, candidates: readonly string[]): string {
  const guess = completionOf(name, candidates) ?? nearestName(name, candidates);
  return guess === undefined ? '' : ` Did you mean ${guess}?`;
}

/** The maximum number of names that an error message lists. */
const MAX_LISTED = 40;

/** The error message for an unknown name, with the most similar known name, or else all of them. @param kind such as `spec` */
export function unknownName(kind: string, name: string, known: readonly string[]): string {
  const names = known.length > MAX_LISTED ? [...known.slice(0, MAX_LISTED), '…'] : known;
  // Commas would not separate names that have commas themselves, nor many that have spaces.
  const isProse = names.some((one) => one.includes(',') || (names.length > 3 && one.includes(' ')));
  const choices = isProse ? `\n  ${names.join('\n  ')}` : ` ${names.join(', ')}.`;
  const list = known.length === 0 ? ' None are available.' : ` Choose from:${choices}`;
  return `There is no ${kind} named "${name}".${suggestion(name, known) || list}`;
}

/** @param prefix begins the message @throws ModelError for the first of some names that is not known */
export function requireKnown(
  kind: string,
  names: readonly string[],
  known: readonly string[],
  prefix = '',
): void {
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new ModelError(prefix + unknownName(kind, unknown, known));
}

/**
 * The known name that differs from this one only by one letter, by the order of its letters or by case; undefined if there is none. Names
 * of one or two letters, and names that end with a digit, may differ only by case.
 */
export const intendedName = (name: string, known: readonly string[]): string | undefined => {
  const input = name.toLowerCase();
  const mayDiffer = name.length > 2 && !/\d$/.test(name);
  return known.find((candidate) => {
    const lowerCase = candidate.toLowerCase();
    if (input === lowerCase || !mayDiffer) return input === lowerCase;
    return (
      distance(input, lowerCase) <= 1 || [...input].sort().join() === [...lowerCase].sort().join()
    );
  });
};
