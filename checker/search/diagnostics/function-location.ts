import type { SourceLocation } from '../../language/findings/source-location.ts';
import { locationInBundle } from '../../language/findings/stack.ts';
import { unwrapFunction } from '../../language/values/wrappers.ts';
import { positionOf } from './hidden-state/closure-inspection.ts';

/**
 * Finds the file and line that define a user's function, so that a warning can point to it. This takes milliseconds, so call it only for a
 * finding.
 * @returns undefined for functions of Holds and of packages, and outside the command, where the inspector knows only transformed code
 */
export function functionLocation(fn: object): SourceLocation | undefined {
  const position = positionOf(unwrapFunction(fn), functionLocation);
  return position && locationInBundle(position.lineNumber + 1, position.columnNumber + 1);
}
