import type { ReplayResult } from '../../search/trace/replay.ts';
import type { Colours } from './colours.ts';
import { hanging, wrapLines } from './layout.ts';

/** Formats the output of the `replay` command: a saved trace, and then whether the current model still reproduces it. */
export const replayReport = (trace: string, replayed: ReplayResult, paint: Colours): string =>
  [...wrapLines(trace), '', ...verdictLines(replayed, paint), ''].join('\n');

function verdictLines(replayed: ReplayResult, paint: Colours): readonly string[] {
  if (replayed.verdict === 'confirmed' && replayed.isPartial)
    return [
      `${paint.bold(paint.green('confirmed'))}  The current model produces the same verdict and visible steps.`,
      'An earlier version of Holds wrote this trace of async code, so its hidden state was not compared.',
    ];
  if (replayed.verdict === 'confirmed')
    return [`${paint.bold(paint.green('confirmed'))}  The current model produces the same trace.`];
  const { at, differences } = replayed;
  const location = typeof at === 'number' ? `in step ${at}` : `in the ${at}`;
  return [
    `${paint.bold(paint.red('differs'))}  ${location}`,
    ...differences.flatMap((line) => hanging('  ', line)),
  ];
}
