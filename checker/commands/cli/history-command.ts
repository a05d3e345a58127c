import { ModelError } from '../../language/errors.ts';
import { redactText } from '../../language/values/secrets.ts';
import { fitTo } from '../../output/report/fit.ts';
import { savedFileLines } from '../../output/report/terminal.ts';
import { colourOf, VERDICT_LABELS } from '../../output/report/verdict.ts';
import { coloursFor } from '../../output/text/colours.ts';
import { checkHistoryFile } from '../../systems/histories/check-file.ts';
import type { CheckedHistory } from '../../systems/histories/check-history.ts';
import { validateHistoryModule } from '../../systems/histories/read-history.ts';
import {
  checkTransactionFile,
  exportedIsolationLevel,
} from '../../systems/transactions/read-transactions.ts';
import type { Io } from '../io/io.ts';
import { folderOf, saveFiles } from '../result-files/counterexample-files.ts';
import { EXIT, type ExitCode } from './exit-code.ts';
import { isFile, type LoadedSpecs } from './load-specs.ts';
import type { HistoryRequest } from './request.ts';

const EXIT_CODES = { holds: EXIT.ok, violated: EXIT.violated, inconclusive: EXIT.inconclusive };

/**
 * `holds history`: checks whether the history in each file is linearizable, or satisfies an isolation level, and saves a diagram of each
 * violation.
 */
export async function runHistory(
  { spec, files, states }: HistoryRequest,
  { modules, errors }: LoadedSpecs,
  io: Io,
): Promise<ExitCode> {
  if (errors[0] !== undefined) throw new ModelError(errors[0].message);
  const checkFile = createFileCheck(spec, isFile(spec) ? modules[0] : undefined, states);
  const colours = coloursFor(io.out);
  const codes: ExitCode[] = [];
  for (const file of files) {
    const { outcome, text, picture: diagram } = checkFile(file, [...io.files.lines(file)]);
    io.out.write(
      fitTo(
        io.out,
        () =>
          `  ${colourOf(outcome, colours)(VERDICT_LABELS[outcome])}  ${file}: ${redactText(text)}\n`,
      ),
    );
    codes.push(EXIT_CODES[outcome]);
    if (diagram === undefined) continue;
    const name = file.replace(/^[./\\]+/, '').replace(/\.\w+$/, '');
    const diagramFile = { path: `${folderOf(`histories/${name}`)}.svg`, text: () => diagram };
    io.out.write(savedFileLines(await saveFiles([diagramFile], io.files), colours));
  }
  return [EXIT.violated, EXIT.inconclusive].find((code) => codes.includes(code)) ?? EXIT.ok;
}

/** Checks the lines of a file. */
type FileCheck = (
  file: string,
  lines: readonly string[],
) => Pick<CheckedHistory, 'outcome' | 'text' | 'picture'>;

/** The exports of the user's module determine the check: an isolation level, or a sequential specification. */
function createFileCheck(path: string, exported: object | undefined, states?: number): FileCheck {
  const isolation = exportedIsolationLevel(path, exported);
  if (isolation !== undefined) return (file, lines) => checkTransactionFile(file, lines, isolation);
  const module = validateHistoryModule(path, exported);
  return (file, lines) => checkHistoryFile(file, lines, module, { limits: { states } });
}
