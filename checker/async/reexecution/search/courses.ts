/** Describes what re-executed code does, without the timestamps, so that executions with different waits can be compared. */

import type { Json } from '../../../language/values/canonical.ts';
import { isJsonObject, isList } from '../../../language/values/json.ts';
import { type Course, withoutNumbers, withoutTimes } from '../../tasks/moments.ts';
import { actorNameOf, isNonFault, isStart } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { BEGINS } from '../step-log.ts';
import { ExecutionState } from './execution-state.ts';
import { ReplayPolicy } from './policies.ts';
import { takeStep } from './runner.ts';

/** Takes the steps of a schedule, and no others. */
export async function follow(execution: Execution, schedule: readonly string[]): Promise<void> {
  const policy = new ReplayPolicy(schedule);
  while (!policy.isDone) {
    const step = policy.choose(execution.enabledSteps(), execution);
    if (step === undefined) break;
    await takeStep(step, execution);
  }
}

/** The course of an actor that runs alone for some steps after a schedule. */
export async function courseOf(
  execution: Execution,
  schedule: readonly string[],
  actor: string,
  length: number,
): Promise<Course> {
  await follow(execution, schedule);
  const calls: string[] = [];
  for (let count = 0; ; count++) {
    const steps = execution
      .enabledSteps()
      .filter((step) => actorNameOf(step) === actor && (step.kind === 'progress' || isStart(step)));
    calls.push(...steps.map(({ label }) => label));
    if (count === length || steps[0] === undefined) break;
    await takeStep(steps[0], execution);
  }
  const ends = execution.tasks.map((task) => [
    execution.timerSteps.visibleTimers(task).length,
    task.failures.size,
  ]);
  const pending = execution.pendingCalls().map(({ text }) => text);
  return {
    calls: String([calls, ends]),
    data: String([pending, behaviourOf(execution), await outcomeOf(execution)]),
  };
}

/** Whether the code, a fake or PostgreSQL has read the clock in an execution that counts. Lifetimes in Redis do not show the date. */
export const hasSeenDate = ({
  environment,
  servers: { clock },
  isImpossible,
}: Execution): boolean =>
  !isImpossible && (environment.readings > 0 || (clock.hasDrift && clock.readings > 0));

/** The last responses, the steps that are left, and the data of the servers, fakes and tasks without its timestamps. */
export async function outcomeOf(execution: Execution): Promise<string> {
  const labels = execution
    .enabledSteps()
    .filter(isNonFault)
    .map(({ label }) => label);
  const data = (await ExecutionState.capture(execution)).serialise();
  return String([execution.responses, labels, timelessText(data)]);
}

/** The calls and results of an execution, in no particular order. The line for a beginning remains only if a wait follows it. */
export const behaviourOf = ({ environment }: Execution): string =>
  environment.log.lines
    .filter(({ lane, text }) => lane !== undefined && text !== BEGINS)
    .map(({ lane, text }) => `${lane} ${withoutNumbers(text)}`)
    .sort()
    .join('\n');

/** The rows of a table are sorted after their timestamps and generated ids are gone, because those may have decided their order. */
function timelessText(json: Json): string {
  if (isList(json)) return `[${json.map(timelessText)}]`;
  if (!isJsonObject(json)) return withoutTimes(JSON.stringify(json));
  const members = Object.entries(json).map(([name, value]) =>
    name === '#set' && isList(value)
      ? value.map(timelessText).sort()
      : [withoutTimes(name), timelessText(value)],
  );
  return `{${members}}`;
}
