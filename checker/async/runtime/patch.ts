/**
 * Helpers that replace a global function or property, so that it uses the current `Runtime` while Holds runs async code, and behaves as
 * before otherwise.
 */

import {
  patcherFor,
  type GlobalReplacement as ReplacementIn,
} from '../../language/sources/patch.ts';
import { currentRuntime, type Runtime } from './runtime.ts';

export { isReplaced, REPLACED } from '../../language/sources/patch.ts';

export type Patch = ReplacementIn<Runtime>;
export type Patches = Readonly<Record<string, Patch>>;

export const { replaceIn, wrapMethod, replaceProperty } = patcherFor(currentRuntime);
