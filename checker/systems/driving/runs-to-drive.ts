/** `runsToDrive`, the public entry of model-based testing: turns executions of a model into test cases for its implementation. */

import { UsageError } from '../../language/errors.ts';
import type { Message } from '../../language/model/effects.ts';
import { aModel, type Model } from '../../language/model/model.ts';
import type { Rules } from '../../language/model/rules.ts';
import type { Subject } from '../../language/model/subject.ts';
import { isSpec } from '../../language/spec/exported-specs.ts';
import type { Spec } from '../../language/spec/spec.ts';
import {
  a,
  aBoolean,
  aFunction,
  aNumber,
  aString,
  fields,
  optional,
  recordOf,
  validateArguments,
} from '../../language/validators.ts';
import { drive, findDivergence } from './drive.ts';
import type { Driver } from './driver.ts';
import { loadCounterexample } from './load-counterexample.ts';
import { type CoverOptions, generateTestCases } from './test-cases.ts';

/** Options of `runsToDrive`. */
export interface DriveOptions<S extends Subject = Subject> extends CoverOptions {
  readonly cover?: { readonly [Role in keyof S['locals']]?: (local: S['locals'][Role]) => unknown };
  /** A counterexample in JSON, to be used as the only execution: `counterexamples/mutex/no-queue.json`. It excludes the other options. */
  readonly file?: string;
}

/** An execution of a model as a test case: `for (const run of runs) test(run.name, () => run.drive({ … }))`. */
export interface DrivableRun<S extends Subject = Subject, M extends Message = Message> {
  /** The coverage goal for which the execution was chosen. */
  readonly name: string;
  /** The goals that it covers beyond those of earlier executions. */
  readonly covers: readonly string[];
  /**
   * Makes an implementation perform the steps of the execution, and compares it with the model after each.
   * @throws the error of `compare`, with the steps so far
   */
  drive(driver: Driver<S, M>): Promise<void>;
  /**
   * Makes an implementation perform the steps of a counterexample. Returns the number of the step at which it diverges, or undefined if it
   * reaches the violation, and so has the bug.
   */
  follow(driver: Driver<S, M>): Promise<number | undefined>;
}

const EXPECTED = {
  model: aModel(),
  spec: a('created with spec', isSpec),
  options: fields({
    scope: optional(aString),
    set: optional(recordOf(() => undefined)),
    cover: optional(recordOf(optional(aFunction))),
    pairs: optional(aBoolean),
    states: optional(aNumber),
    file: optional(aString),
  }),
};

/**
 * Returns a few short executions that together cover a model, as test cases for its implementation. The result is the same in every run.
 *
 * ```ts
 * for (const run of await runsToDrive(lockServer, lockServerSpec))
 *   test(run.name, () => run.drive({ roles: { server: { on: { … } } }, compare: … }));
 * ```
 *
 * @param model the protocol of the spec, which supplies the types
 * @param spec the spec whose scopes and witnesses to cover
 * @param options `scope`, `set`, `cover`, `pairs` and `states` adjust the coverage. Alternatively, `file` is the path of a
 * counterexample to use as the only execution.
 */
export async function runsToDrive<
  S extends Subject,
  Parameters,
  R extends Rules,
  M extends Message,
>(
  model: Model<S, Parameters, R> & { readonly messages?: M },
  spec: Spec,
  options: DriveOptions<S> = {},
): Promise<readonly DrivableRun<S, M>[]> {
  validateArguments('runsToDrive', EXPECTED, { model, spec, options });
  if (model.name !== spec.model.name)
    throw new UsageError(
      `runsToDrive: ${spec.name} is a spec of ${spec.model.name}, not of ${model.name}.`,
    );
  const { file, ...others } = options;
  if (file !== undefined && Object.keys(others).length > 0)
    throw new UsageError(
      `runsToDrive: the trace in ${file} has its own parameters. Remove ${Object.keys(others).join(', ')} from the options.`,
    );
  const testCases =
    file === undefined ? await generateTestCases(spec, options) : [loadCounterexample(spec, file)];
  return testCases.map((testCase) => ({
    name: testCase.goalNames[0],
    covers: testCase.goalNames,
    // The functions for a role are called only with its own messages and local states.
    drive: (driver) => drive(testCase, driver as unknown as Driver),
    follow: async (driver) => (await findDivergence(testCase, driver as unknown as Driver))?.number,
  }));
}
