/** Keeps the file of `--report` truthful if a command ends before it can write it, as after a crash or when it is killed. */

import { ignoringErrors } from '../../language/errors.ts';
import { isHoldsPage, textPage } from '../../output/explorer/html.ts';
import type { Files } from '../io/files.ts';
import type { CommandRequest } from './request.ts';

const NO_VERDICT =
  'Report: NOT CHECKED\n\nThe check is still running, or has ended without a verdict. The output of the command says why.';

/** Replaces the report of an earlier check by a page without a verdict. Any other file stays, because its name may be a mistake. */
export function withdrawOldReport(request: CommandRequest, files: Files): void {
  const path = reportPathOf(request);
  // A failure is reported when the new report is written.
  ignoringErrors(() => {
    // A pipe or a device has no size, and must not be read.
    if (path === undefined || files.sizeOf(path) === 0) return;
    if (isHoldsPage(files.lines(path))) files.write(path, textPage('', 'No verdict', NO_VERDICT));
  });
}

function reportPathOf(request: CommandRequest): string | undefined {
  if (request.command === 'log') return request.report;
  if (request.command !== 'check') return undefined;
  return request.outputs.find(({ format }) => format === 'html')?.path;
}
