import type { ScheduleReplay } from '../../search/replay-schedule.ts';
import type { ReplayMismatch, ReplayResult } from '../../search/trace/replay.ts';
import { isCapped } from '../../search/trace/trace.ts';
import type { Colours } from '../text/colours.ts';
import { wrapAfter, wrapLines } from '../text/layout.ts';

/**
 * Formats the output of the `replay` command: a saved trace, and whether the current model still reproduces it.
 * @param command the check that searches with the settings of the trace
 */
export function replayReport(
  trace: string,
  result: ScheduleReplay,
  command: string,
  ansi: Colours,
): string {
  const lines = [...wrapLines(trace), '', ...verdictLines(result, ansi), ''];
  if (result.verdict === 'confirmed') return lines.join('\n');
  const advice = merelyDiffers(result) ? [`${NO_FIX} To find out, run: ${command}`, ''] : [];
  return [ansi.bold(mismatchSummary(result)), '', ...lines, ...advice].join('\n');
}

const NO_FIX = 'This does not show a fix.';

type Mismatch = ReplayMismatch & Pick<ScheduleReplay, 'current' | 'isOutdated'>;

/** Whether the replay has found neither a step that is disabled nor a verdict that has changed. */
const merelyDiffers = ({ location, isDisabled, current, isOutdated = false }: Mismatch): boolean =>
  location === 'property' ? current !== undefined || isOutdated : !isDisabled;

/** What has become of a trace that the model does not confirm, in one line. */
function mismatchSummary(mismatch: Mismatch): string {
  const { location, isDisabled, isOutdated } = mismatch;
  if (isOutdated) return `The schedule predates a correction of Holds. ${NO_FIX}`;
  if (isDisabled) return `The current model no longer allows this execution (step ${location}).`;
  if (!merelyDiffers(mismatch))
    return 'The current model allows these steps, but no longer gives their verdict.';
  if (typeof location === 'number')
    return `Step ${location} now gives another state or other messages. ${NO_FIX}`;
  return `The ${location === 'start' ? 'initial state' : 'execution'} now differs from the saved one. ${NO_FIX}`;
}

function verdictLines(result: ReplayResult, ansi: Colours): readonly string[] {
  if (result.verdict === 'confirmed' && result.isPartial)
    return [
      `${ansi.bold(ansi.green('confirmed'))}  The current model produces the same verdict and visible steps.`,
      'An earlier version of Holds wrote this trace of async code, so its hidden state was not compared.',
    ];
  if (result.verdict === 'confirmed' && isCapped(result.trace))
    return [
      `${ansi.bold(ansi.green('confirmed'))}  The current model produces the same cycle.`,
      'The other draws were not saved, so only a check can tell whether luck helps now.',
    ];
  if (result.verdict === 'confirmed')
    return [`${ansi.bold(ansi.green('confirmed'))}  The current model produces the same trace.`];
  const { location, differences } = result;
  const phrase = typeof location === 'number' ? `in step ${location}` : `in the ${location}`;
  return [
    `${ansi.bold(ansi.red('differs'))}  ${phrase}`,
    ...differences.flatMap((line) => wrapAfter('  ', line)),
  ];
}
