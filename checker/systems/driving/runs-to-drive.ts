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
import { type CoverOptions, coveringRuns } from './covering-runs.ts';
import { difference, drive } from './drive.ts';
import type { Driver } from './driver.ts';
import { runInFile } from './run-in-file.ts';

/** Options of `runsToDrive`. */
export interface DriveOptions<S extends Subject = Subject> extends CoverOptions {
  readonly cover?: { readonly [Role in keyof S['locals']]?: (local: S['locals'][Role]) => unknown };
  /** A counterexample in JSON, whose run is the only one: `counterexamples/mutex/no-queue.json`. Without other options. */
  readonly file?: string;
}

/** A run of a model for a test: `for (const run of runs) test(run.name, () => run.drive({ … }))`. */
export interface DrivableRun<S extends Subject = Subject, M extends Message = Message> {
  /** What the run is for. */
  readonly name: string;
  /** All that it adds to the runs before it. */
  readonly covers: readonly string[];
  /**
   * Lets an implementation take the steps of the run, and compares it with the model after each.
   * @throws the error of `compare`, with the steps so far
   */
  drive(driver: Driver<S, M>): Promise<void>;
  /**
   * Lets an implementation take the steps of a counterexample. Returns the number of the step in which it leaves the run, or undefined if it
   * goes on to the violation, and so has the mistake.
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
 * A few short runs of a model that together do all that it can do: each action, message, timer and fault of each role, with each
 * combination of messages that it sends, each change of a text or boolean field, and each witness of the spec. The same in every call.
 *
 * ```ts
 * for (const run of await runsToDrive(lockServer, lockServerSpec))
 *   test(run.name, () => run.drive({ roles: { server: { on: { … } } }, compare: … }));
 * ```
 *
 * @param model the protocol of the spec, for the types of states and messages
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
  const runs = file === undefined ? await coveringRuns(spec, options) : [runInFile(spec, file)];
  return runs.map((run) => ({
    name: run.covers[0],
    covers: run.covers,
    // The functions for a role are called only with its own messages and local states.
    drive: (driver) => drive(run, driver as unknown as Driver),
    follow: async (driver) => (await difference(run, driver as unknown as Driver))?.number,
  }));
}
