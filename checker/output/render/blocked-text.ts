import type { Trace } from '../../search/trace/trace.ts';
import { lineWidth, wrapAfter } from '../text/layout.ts';

/** The number of sentences that fit on a screen beside the verdict. */
const MAX_SHOWN = 5;

/** The paragraph that says why the actions and handlers of a trace make no progress; empty if the trace does not say. */
export function blockedToText(
  trace: Trace,
  { isWhole = false, width = lineWidth() - 2 } = {},
): string {
  const { blocked = [] } = trace;
  const shown = isWhole ? blocked : blocked.slice(0, MAX_SHOWN);
  const share = shown.length < blocked.length ? ` (${shown.length} of ${blocked.length})` : '';
  const lines = shown.flatMap((sentence) => wrapAfter('- ', sentence, width));
  return lines.length === 0 ? '' : `\nBlocked steps${share}:\n${lines.join('\n')}\n`;
}
