/** Confirms a liveness counterexample, which is a lasso (a prefix and a cycle), independently of the search that found it. */

import type { Subject } from '../../language/model/subject.ts';
import type { Property } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { risingSpans, shiftRising } from '../../language/values/rising-spans.ts';
import { exceededBound, isDeadlock } from '../semantics/configured-system.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { checkFairness } from './fair-run.ts';
import { failureOf } from './formula-on-run.ts';
import { violationOf } from './liveness-on-run.ts';
import { endOf, type Run, statesOf } from './run.ts';
import { standingTime } from './standing-time.ts';

/** A confirmed counterexample of a liveness property. */
interface Examined {
  /** Why the property is violated. */
  readonly reason: string;
  /** Why the run is fair: for each assumption the transitions that happen again and again. */
  readonly fairness: readonly string[];
  /** The families whose rising numbers are all higher after each cycle, and by how much. */
  readonly rises?: Readonly<Record<string, number>>;
  /** Set if the run stops in a state that no step other than a fault can change, so that no fairness assumption would help. */
  readonly isStuck?: true;
}

/**
 * Checks with the plain semantics that a lasso is a fair run that violates a liveness property.
 *
 * The run's last state must equal that after `loop` steps, so that the steps between can repeat for ever. With
 * rising numbers it may differ by a shift of all numbers of a family: the same steps are possible again.
 *
 * @param loop the number of steps before the cycle; all steps, if the run stops at its end for ever
 * @returns the confirmed counterexample, or a sentence that says why it is none
 */
export function examineLasso(
  configuration: Configuration,
  property: Property<Subject>,
  run: Run,
  loop: number,
): Examined | string {
  const { system } = run;
  const states = statesOf(run);
  const back = states[loop];
  if (back === undefined) return `the loop starts after step ${loop}, which does not exist`;
  const isStop = loop === run.steps.length;
  const rises = risesBetween(configuration, back, endOf(run));
  const lowered = new Map([...rises].map(([family, by]) => [family, -by]));
  if (system.key(back) !== system.key(shiftRising(endOf(run), lowered)))
    return `the last step does not lead back to the state after step ${loop}`;
  const bound = isStop ? boundAt(configuration, run, back) : undefined;
  if (bound !== undefined)
    return `the execution does not stop in its last state: the bound ${bound} only prunes the steps that follow`;
  const risen = new Set(rises.keys());
  const checks = checkFairness(configuration, property.fairness ?? [], run, loop, risen);
  const unfair = checks.find(({ isSatisfied }) => !isSatisfied);
  if (unfair !== undefined) return `the execution is not fair: ${unfair.text}`;
  const views = states.map((state) => system.view(state));
  const { predicate } = property;
  const reason =
    predicate.over === 'run'
      ? failureOf(predicate.formula, {
          // After a cycle the last state is that at its beginning.
          states: isStop ? views : views.slice(0, -1),
          loop,
          changes: states.map(
            (state, at) => system.key(states[at + 1] ?? state) !== system.key(state),
          ),
        })
      : violationOf(property, views, loop);
  if (reason === undefined) return `the execution does not violate "${property.name}"`;
  const still = standingTime(configuration, run, loop);
  return {
    reason,
    fairness: [...checks.map(({ text }) => text), still].filter((text) => text !== ''),
    ...(isStop && isStuck(run, back) && { isStuck: true }),
    ...(rises.size === 0 ? {} : { rises: Object.fromEntries(rises) }),
  };
}

const isStuck = ({ system }: Run, state: ModelState): boolean =>
  isDeadlock(
    system.successors(state).filter(({ target }) => system.key(target) !== system.key(state)),
  );

/** The families whose smallest rising number is higher in `after` than in `before`, and by how much. */
function risesBetween(
  { rising, bounds }: Configuration,
  before: ModelState,
  after: ModelState,
): ReadonlyMap<string, number> {
  if (!rising) return new Map();
  const [old, now] = [risingSpans(before), risingSpans(after)];
  return new Map(
    bounds.flatMap(({ measure }): [string, number][] => {
      if (measure.over !== 'spread') return [];
      const { family } = measure;
      const by = (now.get(family)?.least ?? 0) - (old.get(family)?.least ?? 0);
      return by > 0 ? [[family, by]] : [];
    }),
  );
}

/** The first bound that prunes a transition from a state; undefined if none does. */
function boundAt(
  configuration: Configuration,
  { system }: Run,
  state: ModelState,
): string | undefined {
  for (const { target } of system.successors(state)) {
    const broken = exceededBound(configuration, target, system.view(target));
    if (broken !== undefined) return `${broken.name}=${broken.limit}`;
  }
  return undefined;
}
