/** `holds runs NAME --out FOLDER`: writes a few executions that together cover a model's steps, for tests in any language. */

import { thrownMessage, UsageError } from '../../language/errors.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { traceToItf } from '../../output/render/formats/itf.ts';
import { traceToJson } from '../../output/render/trace-json.ts';
import { type CoverOptions, generateTestCases, traceOfTestCase } from './test-cases.ts';

/** The arguments of the command. */
export interface RunsRequest extends Pick<CoverOptions, 'scope' | 'set' | 'pairs'> {
  readonly command: 'runs';
  readonly spec: string;
  readonly folder: string;
}

/** The output and file access that this command needs. */
interface CommandIo {
  readonly out: { write(text: string): void };
  readonly files: {
    write(path: string, text: string): void;
    remove(path: string): void;
    list(folder: string): readonly string[];
  };
}

/** Matches the names of the files that `writeRuns` writes. */
const GENERATED_FILE = /^run-\d+(\.itf)?\.json$/;

/** Writes each generated execution of a spec as a trace and in the Informal Trace Format, replacing the files of an earlier call. */
export async function writeRuns(
  spec: Spec,
  request: RunsRequest,
  { out, files }: CommandIo,
): Promise<void> {
  const write = (path: string, text: string) => {
    try {
      files.write(path, text);
    } catch (error) {
      throw new UsageError(`${path} cannot be written: ${thrownMessage(error)}`);
    }
  };
  const { folder } = request;
  const testCases = await generateTestCases(spec, request);
  for (const name of files.list(folder))
    if (GENERATED_FILE.test(name)) files.remove(`${folder}/${name}`);
  for (const [index, testCase] of testCases.entries()) {
    const name = `run-${String(index + 1).padStart(2, '0')}`;
    const trace = traceOfTestCase(testCase);
    write(`${folder}/${name}.json`, traceToJson(trace));
    write(`${folder}/${name}.itf.json`, traceToItf(trace));
    out.write(`${folder}/${name}.json  ${trace.steps.length} steps: ${testCase.goalNames[0]}\n`);
  }
}
