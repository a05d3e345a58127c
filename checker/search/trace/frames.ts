/** Builds the frames of a spec's own storyboard, which summarises a long trace by the state of each process after the key steps. */

import type { ModelInstance } from '../../language/model/instance.ts';
import type { World } from '../../language/model/subject.ts';
import type { Predicate } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import {
  type Storyboard,
  type StoryboardPart,
  toStoryboardParts,
} from '../../language/spec/storyboard.ts';
import { casesOf, type PredicateInput } from '../semantics/evaluate-predicate.ts';
import { isLong, keySteps } from './key-steps.ts';
import { type Run, statesOf } from './run.ts';
import type { Frame } from './trace.ts';

/** The storyboard of a run; empty if it is short, and undefined if its spec has none. */
export function framesOf(
  { storyboard, model }: Configuration,
  run: Run,
): readonly Frame[] | undefined {
  const { steps } = run;
  if (storyboard === undefined) return undefined;
  if (!isLong(steps)) return [];
  const reached = storyboard.milestones.map(([name, predicate]) => reachedIn(run, name, predicate));
  const chosen = keySteps(
    steps.map(({ overruled }, index) => {
      const reaches = reached.flatMap((at) => at[index] ?? []);
      return {
        step: index + 1,
        reaches,
        isMilestone: reaches.length > 0,
        isOverruled: overruled !== undefined,
      };
    }),
  );
  return chosen.map(({ step, reaches }) => ({
    step,
    ...(reaches.length > 0 && { text: sentenceOf(reaches) }),
    shows: shownAfter(storyboard, model, run, step),
  }));
}

/** A milestone, and the process that reaches it. The process is empty for a milestone of the whole state. */
interface Reached {
  readonly who: string;
  readonly name: string;
}

/** The milestones of a step as a sentence: `server-1 has a new entry and commits an entry`. */
const sentenceOf = (all: readonly Reached[]): string =>
  all
    .map(({ who, name }, at) => (who === all[at - 1]?.who ? name : `${who} ${name}`.trim()))
    .join(' and ');

/** For each step whether it reaches a milestone. */
function reachedIn(run: Run, name: string, predicate: Predicate): readonly (Reached | undefined)[] {
  const isOfSteps = predicate.over === 'step';
  const views = statesOf(run).map((state) => run.system.view(state));
  const trueOf = (moment: PredicateInput) =>
    Array.from(casesOf(predicate, moment)).flatMap(({ who, verdict }) =>
      verdict === true ? [who] : [],
    );
  return run.steps.map(({ step }, index) => {
    const now = trueOf({ state: views[index + 1]!, before: views[index], step });
    const before = isOfSteps ? [] : trueOf({ state: views[index]! });
    const who = now.find((one) => !before.includes(one));
    return who === undefined ? undefined : { who, name };
  });
}

/** The displayed parts of each process after a step. */
function shownAfter(
  { shows }: Storyboard,
  { processes }: ModelInstance,
  run: Run,
  step: number,
): Frame['shows'] {
  const view = run.system.view(statesOf(run)[step]!);
  // Only a protocol has processes, and its world has this type.
  const world = view.world as World<unknown>;
  return Object.fromEntries(
    processes.flatMap(({ id, roleName }): [string, readonly StoryboardPart[]][] => {
      const show = shows[roleName];
      const own = view.locals(roleName).find(([one]) => one === id);
      if (show === undefined || own === undefined) return [];
      const condition = !world.isUp(id) ? 'down' : world.isPaused(id) ? 'paused' : undefined;
      const badge = condition === undefined ? [] : [{ badge: condition }];
      return [[String(id), [...badge, ...toStoryboardParts(show(own[1], { self: id, world }))]]];
    }),
  );
}
