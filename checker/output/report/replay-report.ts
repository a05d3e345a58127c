import type { ReplayResult } from '../../search/trace/replay.ts';
import type { Colours } from './colours.ts';
import { wrapAfter, wrapLines } from './layout.ts';

/** Formats the output of the `replay` command: a saved trace, and then whether the current model still reproduces it. */
export const replayReport = (trace: string, result: ReplayResult, ansi: Colours): string =>
  [...wrapLines(trace), '', ...verdictLines(result, ansi), ''].join('\n');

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
