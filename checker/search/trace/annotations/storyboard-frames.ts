/** Builds the frames of a spec's own storyboard, which summarises a long trace by the state of each process after the spec's milestones. */

import { mapValues } from '../../../language/collections.ts';
import type { ModelInstance } from '../../../language/model/instance.ts';
import type { World } from '../../../language/model/subject.ts';
import type { Predicate } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import {
  type Storyboard,
  type StoryboardPart,
  toStoryboardParts,
} from '../../../language/spec/storyboard.ts';
import { casesOf, type PredicateInput } from '../../semantics/evaluate-predicate.ts';
import { type ModelExecution, statesOf } from '../execution.ts';
import type { StoryboardFrame } from '../trace.ts';
import { isLong, selectKeySteps } from './key-steps.ts';

/**
 * The storyboard of an execution; empty if it is short, and undefined if its spec has none.
 * @param falsifying the number of the step that makes a liveness property false
 */
export function framesOf(
  { storyboard, model }: Configuration,
  execution: ModelExecution,
  falsifying = 0,
): readonly StoryboardFrame[] | undefined {
  const { steps } = execution;
  if (storyboard === undefined) return undefined;
  if (!isLong(steps)) return [];
  const byMilestone = storyboard.milestones.map(([name, predicate]) =>
    findMilestones(execution, name, predicate),
  );
  const keySteps = selectKeySteps(
    steps.map(({ transition, overriddenCalls }, index) => {
      const milestones = byMilestone.flatMap((byStep) => byStep[index] ?? []);
      return {
        step: index + 1,
        milestones,
        isMilestone: milestones.length > 0,
        hasWrongResult: overriddenCalls !== undefined || 'fault' in transition,
      };
    }),
    falsifying,
  );
  return keySteps.map(({ step, milestones }) => ({
    step,
    ...(milestones.length > 0 && { text: describeMilestones(milestones) }),
    shows: displayedPartsAfter(storyboard, model, execution, step),
  }));
}

/** A milestone, and the process that reaches it. The process is empty for a milestone of the whole state. */
interface ReachedMilestone {
  readonly process: string;
  readonly name: string;
}

/** The milestones of a step as a sentence: `server-1 has a new entry and commits an entry`. */
const describeMilestones = (milestones: readonly ReachedMilestone[]): string =>
  milestones
    .map(({ process, name }, index) =>
      process === milestones[index - 1]?.process ? name : `${process} ${name}`.trim(),
    )
    .join(' and ');

/** For each step whether it reaches a milestone. */
function findMilestones(
  execution: ModelExecution,
  name: string,
  predicate: Predicate,
): readonly (ReachedMilestone | undefined)[] {
  const isStepPredicate = predicate.type === 'step';
  const views = statesOf(execution).map((state) => execution.system.view(state));
  const satisfyingProcesses = (input: PredicateInput) =>
    Array.from(casesOf(predicate, input)).flatMap(({ label: process, verdict }) =>
      verdict === true ? [process] : [],
    );
  return execution.steps.map(({ step }, index) => {
    const now = satisfyingProcesses({ state: views[index + 1]!, before: views[index], step });
    const before = isStepPredicate ? [] : satisfyingProcesses({ state: views[index]! });
    const process = now.find((candidate) => !before.includes(candidate));
    return process === undefined ? undefined : { process, name };
  });
}

/** The displayed parts of each process after a step, or of each declared row in a state-machine model. */
function displayedPartsAfter(
  { shows }: Storyboard,
  { kind, processes }: ModelInstance,
  execution: ModelExecution,
  step: number,
): StoryboardFrame['shows'] {
  const view = execution.system.view(statesOf(execution)[step]!);
  if (kind === 'system')
    return mapValues(shows, (show) => toStoryboardParts(show?.(view.view) ?? {}));
  // Only a protocol has processes, and its world has this type.
  const world = view.world as World<unknown>;
  return Object.fromEntries(
    processes.flatMap(({ id, roleName }): [string, readonly StoryboardPart[]][] => {
      const show = shows[roleName];
      const entry = view.locals(roleName).find(([processId]) => processId === id);
      if (show === undefined || entry === undefined) return [];
      const status = !world.isUp(id) ? 'down' : world.isPaused(id) ? 'paused' : undefined;
      const badge = status === undefined ? [] : [{ badge: status }];
      return [[String(id), [...badge, ...toStoryboardParts(show(entry[1], { self: id, world }))]]];
    }),
  );
}
