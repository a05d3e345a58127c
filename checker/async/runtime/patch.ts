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

export type RuntimeReplacement = ReplacementIn<Runtime>;
export type RuntimeReplacements = Readonly<Record<string, RuntimeReplacement>>;

export const { replaceIn, wrapMethod, replaceProperty } = patcherFor(currentRuntime);
