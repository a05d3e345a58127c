/** Suggests `--strategy parallel` during a long search of real code. */

import type { Selection } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { checkCommand } from '../../output/report/check-command.ts';
import type { SearchProgress } from '../../search/engine/result.ts';
import type { Io } from '../io/io.ts';

/** In seconds. A shorter search gains little. */
const LONG_SEARCH = 30;

/**
 * Returns a listener that prints the command once. It is not wrapped, so that it can be pasted.
 * @param selection the user's options
 */
export function idleCoresNotifier(
  spec: Spec,
  selection: Partial<Selection>,
  io: Pick<Io, 'hasIdleCore'>,
) {
  let hasNotified = false;
  return (
    { seconds, isDivisible }: Pick<SearchProgress, 'seconds' | 'isDivisible'>,
    write: (text: string) => void,
  ): void => {
    if (hasNotified || !isDivisible || seconds < LONG_SEARCH || !io.hasIdleCore?.()) return;
    hasNotified = true;
    const command = checkCommand(spec, selection, ['--strategy', 'parallel']);
    write(`This search uses one core, and others are idle. To use them all, run:\n  ${command}\n`);
  };
}
