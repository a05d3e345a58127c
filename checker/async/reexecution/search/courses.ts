/** Describes what re-executed code does, without the timestamps, so that executions with different waits can be compared. */

import type { Json } from '../../../language/values/canonical.ts';
import { isJsonObject, isList } from '../../../language/values/json.ts';
import { type Course, withoutNumbers, withoutTimes } from '../../tasks/moments.ts';
import {
  actorNameOf,
  type EnabledStep,
  isNonFault,
  isStart,
  type NamedStep,
  nameOf,
} from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { readingsOf } from '../passing-time.ts';
import { BEGINS } from '../step-log.ts';
import { ExecutionState } from './execution-state.ts';
import { ReplayPolicy } from './policies.ts';
import { takeStep } from './runner.ts';
import { defaultStep } from './schedules.ts';

/** Takes the steps of a schedule and the forced ones among them, and then the usual ones for as long as `continuesAfter` says so. */
export async function follow(
  execution: Execution,
  schedule: readonly string[],
  continuesAfter = (_last: EnabledStep | undefined): boolean => false,
): Promise<void> {
  const policy = new ReplayPolicy(schedule);
  for (let step: EnabledStep | undefined; !policy.isDone || continuesAfter(step); ) {
    step = execution.order.reach() ?? policy.choose(execution.enabledSteps(), execution);
    if (step === undefined) break;
    await takeStep(step, execution);
  }
}

/**
 * The course of an actor from the present point until it has ended. The others take their usual steps only while it waits.
 * @param first the step that it takes first, if that has been chosen
 * @param maxSteps the bound of the search, which reports the tasks that exceed it
 */
export async function courseOf(
  execution: Execution,
  actor: string,
  first: string | undefined,
  maxSteps: number,
): Promise<Course> {
  const { environment, tasks, timerSteps } = execution;
  const start = environment.time;
  const calls: string[] = [];
  const data: string[] = [];
  let readings = readingsOf(execution);
  let state: readonly string[] = [];
  await follow(execution, first ? [first] : []);
  for (;;) {
    const steps = stepsOf(actor, execution);
    const isSleeping = steps[0]?.tag === 'timer' && timerSteps.nextDeadline > start;
    const next = isSleeping || isCutOff(execution, maxSteps) ? undefined : steps[0];
    calls.push(...steps.map(({ label }) => label));
    // A later step may overwrite what depends on the time, but others could see it meanwhile.
    if (next === undefined || readingsOf(execution) > readings) {
      state = await stateTextsOf(execution);
      data.push(...state, String(execution.pendingCalls().map(({ text }) => text)));
    }
    if (next === undefined) break;
    readings = readingsOf(execution);
    await takeStep(next, execution);
  }
  const ends = tasks.map((task) => [timerSteps.visibleTimers(task).length, task.failures.size]);
  const lines = linesOf(execution);
  const later = await finish(execution, actor, maxSteps);
  if (later.length > 0) state = await stateTextsOf(execution);
  const rest = [later, linesOf(execution).slice(lines.length)];
  return {
    calls: String([calls, ends]),
    data: [...lines, ...data],
    ending: [...state, ...rest.map((texts) => JSON.stringify(String(texts)))],
  };
}

/** Takes steps until an actor has ended, and returns their labels. */
async function finish(execution: Execution, actor: string, maxSteps: number) {
  const labels: string[] = [];
  while (isUnfinished(execution, actor) && !isCutOff(execution, maxSteps)) {
    const step = stepsOf(actor, execution)[0] ?? defaultStep(execution.enabledSteps(), execution);
    if (step === undefined) break;
    labels.push(step.label);
    await takeStep(step, execution);
  }
  return labels;
}

const stepsOf = (actor: string, execution: Execution): readonly NamedStep[] =>
  execution
    .enabledSteps()
    .filter((step) => step.actor && actorNameOf(step) === actor)
    .filter((step) => step.kind === 'progress' || isStart(step));

const isCutOff = ({ tasks, schedule }: Execution, maxSteps: number): boolean =>
  schedule.length >= maxSteps * (tasks.length + 1) || tasks.some(({ steps }) => steps >= maxSteps);

const isUnfinished = ({ tasks }: Execution, actor: string): boolean =>
  tasks.some(
    (task) => !task.isDown && task.unfinishedCalls.some((call) => nameOf({ task, call }) === actor),
  );

/** The course of the request with which a probe on a network ends. */
export async function courseOfRequest(execution: Execution): Promise<Course> {
  await follow(execution, [], () => true);
  const { calls = '', data = [] } = execution.environment.network?.traffic ?? {};
  return { calls, data, ending: await stateTextsOf(execution) };
}

/** The data of each server, fake and task, without its timestamps. */
export async function stateTextsOf(execution: Execution): Promise<readonly string[]> {
  return Object.values((await ExecutionState.capture(execution)).serialise()).map(timelessText);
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
  return String([execution.responses, labels, await stateTextsOf(execution)]);
}

/** The calls and results of an execution. The line for a beginning remains only if a wait follows it. */
const linesOf = ({ environment }: Execution): readonly string[] =>
  environment.log.lines
    .filter(({ lane, text }) => lane !== undefined && text !== BEGINS)
    .map(({ lane, text }) => `${lane} ${withoutNumbers(text)}`);

/** The same in no particular order. */
export const behaviourOf = (execution: Execution): readonly string[] =>
  linesOf(execution).toSorted();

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
