/**
 * Extracts the features of a state: hashes of single processes, of pairs of processes, and of one field across all processes (a column). A
 * guided search prefers states with features that it has rarely seen. Each process comes as an abstraction with two hashes: `content`, and
 * `coarseHash`, which omits numbers.
 */

import type { FeatureKind } from '../../strategies.ts';
import { type Abstraction, orderPatternOf } from './abstractions.ts';
import { mix } from './hash.ts';

/** Writes the hashes of a state's features of one kind, given the abstractions of its parts, and returns their number. */
export type Features = (parts: readonly Abstraction[], into: number[]) => number;

export type Extractors = Readonly<Record<FeatureKind, Features>>;

/** Creates the extractor for each kind of feature. They cache their results, so they serve one model only. */
export const featureExtractors = (): Extractors => ({
  processes: processHashes,
  pairs: pairContents,
  columns: columnPatterns(),
});

const processHashes: Features = (parts, into) => {
  for (let index = 0; index < parts.length; index++) into[index] = parts[index]!.coarseHash;
  return parts.length;
};

/** Each part is also paired with itself if it is the only one. */
const pairContents: Features = (parts, into) => {
  let count = 0;
  for (let first = 1; first < parts.length; first++)
    for (let second = 0; second < first; second++)
      into[count++] = parts[first]!.content + parts[second]!.content;
  if (parts.length === 1) into[count++] = parts[0]!.content;
  return count;
};

/**
 * A column's order pattern (its values with each number replaced by its rank) shows how the processes disagree: whose log is ahead, or
 * which logs have diverged.
 */
function columnPatterns(): Features {
  const patterns = new Map<number, number>();
  const contents: number[] = [];
  return (parts, into) => {
    contents.fill(0);
    for (const { fields } of parts)
      for (const { column, content } of fields)
        contents[column] = ((contents[column] ?? 0) + content) % 2 ** 30;
    let count = 0;
    for (let column = 0; column < contents.length; column++) {
      const content = contents[column];
      if (!content) continue;
      if (!patterns.has(content)) patterns.set(content, patternOf(parts, column));
      into[count++] = patterns.get(content)!;
    }
    return count;
  };
}

function patternOf(parts: readonly Abstraction[], column: number): number {
  const values = parts.flatMap(({ fields }) => fields.filter((field) => field.column === column));
  return mix(orderPatternOf(values.map(({ json }) => json)), column);
}
