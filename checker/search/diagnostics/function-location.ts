import type { SourceLocation } from '../../language/findings/source-location.ts';
import { locationInBundle } from '../../language/findings/stack.ts';
import { unwrapFunction } from '../../language/values/wrappers.ts';
import { positionOf } from './hidden-state/closure-inspection.ts';

/**
 * Where a function of the user is defined. It takes milliseconds, so call it only for a finding.
 * @returns undefined for functions of Holds and of packages, and outside the command, where the inspector knows only transformed code
 */
export function functionLocation(run: object): SourceLocation | undefined {
  const position = positionOf(unwrapFunction(run), functionLocation);
  return position && locationInBundle(position.lineNumber + 1, position.columnNumber + 1);
}
