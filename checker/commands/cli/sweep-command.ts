import { ModelError, UsageError } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { combinationsOf } from '../../language/values/combinations.ts';
import { formatJsonFile } from '../../language/values/escape.ts';
import { isCheckError } from '../../output/report/check-error.ts';
import { createColours } from '../../output/report/colours.ts';
import { checkName } from '../../output/report/regression.ts';
import { jsonSweep, type SweepRow, sweepTable } from '../../output/report/sweep.ts';
import { runBatch } from '../batch.ts';
import { EXIT, type ExitCode, exitCodeOf, exitCodeWith, faultOf } from './exit-code.ts';
import { type Loaded, specsFor } from './load-specs.ts';
import type { SweepRequest } from './request.ts';
import { configuredScopes, searchScopes, stoppable, type Tools } from './search-scopes.ts';

/** Checks a spec or variant with each combination of some settings. The limits of the search apply to each on its own. */
export async function runSweep(
  request: SweepRequest,
  all: Loaded,
  tools: Tools,
): Promise<ExitCode> {
  const { io } = tools;
  const { specs } = specsFor(all, request.spec);
  const [spec, another] = specs;
  if (spec === undefined || another !== undefined)
    throw new UsageError(
      `--sweep works with a single spec, but ${request.spec} exports ${specs.length}.`,
    );
  const { variant } = request;
  const subject = { spec: spec.name, variant };
  const failed = (error: unknown) => faultOf(error, spec, variant);
  // All are configured first, so that a value out of range is refused before any search.
  const plan = combinationsOf(
    Object.entries(request.sweep).map(([name, values]) =>
      values.map((value) => [name, value] as const),
    ),
  ).map((settingsOfOne) => {
    const combination = Object.fromEntries(settingsOfOne);
    const set = { ...request.set, ...combination };
    try {
      return { combination, scopes: distinct(configuredScopes(spec, { ...request, set })) };
    } catch (error) {
      // The model cannot be made with all of these values together.
      if (error instanceof ModelError) return { combination, fault: failed(error) };
      throw error;
    }
  });
  const rows: SweepRow[] = [];
  const isInterrupted = await stoppable(io, async (signal) => {
    const start = async ({ combination, scopes, fault }: (typeof plan)[number]) => {
      if (fault !== undefined) return { combination, answer: fault };
      const label = `${Object.entries(combination).flat().join(' ')}  `;
      const found = searchScopes(scopes, request, tools, signal, label);
      return { combination, answer: await found.catch(failed) };
    };
    for await (const row of runBatch(plan, start, signal)) rows.push(row);
    return signal.aborted;
  });
  io.out.write(
    request.format === 'json'
      ? formatJsonFile(jsonSweep(subject, rows))
      : sweepTable(checkName(subject), rows, createColours(io.out.isTerminal)),
  );
  if (isInterrupted) return EXIT.interrupted;
  const answers = rows.map(({ report: answer }) => answer);
  const codes = answers.flatMap((one) => (isCheckError(one) ? [] : exitCodeOf(one)));
  const faults = answers.filter(isCheckError);
  return exitCodeWith(faults, codes.find((code) => code !== EXIT.ok) ?? EXIT.ok);
}

/** Leaves out scopes that differ from an earlier one only in what the sweep sets. */
function distinct(scopes: readonly Configuration[]): readonly Configuration[] {
  const keys = scopes.map(({ parameters }) => JSON.stringify(parameters));
  return scopes.filter((_, at) => keys.indexOf(keys[at] ?? '') === at);
}
