import type { ReplayMismatch, ReplayResult } from '../../search/trace/replay.ts';
import type { Colours } from './colours.ts';
import { wrapAfter, wrapLines } from './layout.ts';

/** Formats the output of the `replay` command: a saved trace, and whether the current model still reproduces it. */
export function replayReport(trace: string, result: ReplayResult, ansi: Colours): string {
  const lead = result.verdict === 'differs' ? [ansi.bold(mismatchSummary(result)), ''] : [];
  return [...lead, ...wrapLines(trace), '', ...verdictLines(result, ansi), ''].join('\n');
}

/** What has become of a trace that the model does not confirm, in a sentence. */
export function mismatchSummary({ location }: ReplayMismatch): string {
  if (location === 'property' || location === 'heading')
    return 'The current model allows these steps, but no longer gives their verdict.';
  const place = location === 'start' ? 'its initial state' : `step ${location}`;
  return `The current model no longer allows this execution (${place}).`;
}

function verdictLines(result: ReplayResult, ansi: Colours): readonly string[] {
  if (result.verdict === 'confirmed' && result.isPartial)
    return [
      `${ansi.bold(ansi.green('confirmed'))}  The current model produces the same verdict and visible steps.`,
      'An earlier version of Holds wrote this trace of async code, so its hidden state was not compared.',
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
