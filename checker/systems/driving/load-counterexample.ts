import { existsSync, readFileSync } from 'node:fs';
import { UsageError } from '../../language/errors.ts';
import { configure } from '../../language/spec/configuration.ts';
import { settingsToRepeat } from '../../language/spec/effective-settings.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { decodeUtf8 } from '../../loading/utf8.mjs';
import { traceFromJson } from '../../output/render/trace-json.ts';
import { executionsOfTrace } from '../../search/trace/replay.ts';
import { type TestCase, toCoverageScope } from './test-cases.ts';

/**
 * Loads a saved counterexample as an execution of its model or variant, so that `runsToDrive` can replay it against an
 * implementation.
 * @throws UsageError if the file does not exist, or no longer matches the model
 */
export function loadCounterexample(spec: Spec, file: string): TestCase {
  if (!existsSync(file))
    throw new UsageError(
      `runsToDrive: the file ${file} does not exist. The path is relative to the folder in which the tests run.`,
    );
  const trace = traceFromJson(decodeUtf8(readFileSync(file)));
  if (trace.spec !== spec.name)
    throw new UsageError(`runsToDrive: ${file} is a trace of ${trace.spec}, not of ${spec.name}.`);
  const { variant, property } = trace;
  const set = settingsToRepeat(trace);
  const configuration = configure(spec, { variant: variant ?? undefined, set });
  const executions = executionsOfTrace(trace, configuration);
  if ('verdict' in executions)
    throw new UsageError(
      `runsToDrive: the trace in ${file} no longer matches the model: ${executions.differences.join(' ')} Check the model again to regenerate the file.`,
    );
  return {
    ...toCoverageScope(configuration),
    execution: executions[0]!,
    goalNames: [property.name],
  };
}
