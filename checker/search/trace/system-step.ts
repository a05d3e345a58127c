import { describeChanges } from '../../language/values/describe-changes.ts';
import { formatJson } from '../../language/values/format.ts';
import type { StateJson, Transition } from '../semantics/transition.ts';
import { localChanges } from './local-changes.ts';
import { type Actors, actorFields, actorIn, nameOf, sharedFields } from './members.ts';
import type { TraceStep } from './trace.ts';

/** A step of a state-machine model, prepared for display. A member is an actor of the model, such as a thread. */
interface SystemStep {
  readonly lane: string | undefined;
  /** Without the member that the lane names. */
  readonly transition: Transition;
  readonly changes: readonly string[];
  /** The changes of shared fields by a member. */
  readonly shared: readonly string[];
}

/**
 * Prepares a step of a state-machine model for display: the member that takes it, and its changes to the member's own state, to the state
 * of other members, and to shared fields. An action's own description (`words`) replaces the member's own changes, and `rewritten` lists
 * the fields that it overwrites with the same value.
 */
export function describeSystemStep(
  { transition, changed, rewritten = [] }: TraceStep,
  before: StateJson,
  actors: Actors,
  reads: readonly string[],
): SystemStep {
  const after = { ...before, ...changed };
  const unchangedWrites = rewritten.map(
    (field) => `${field} stays ${formatJson(before[field] ?? null)}`,
  );
  const lane = actorIn(transition, actors);
  if (lane === undefined)
    return {
      lane,
      transition,
      changes: [...describeChanges(before, after), ...unchangedWrites],
      shared: [],
    };
  const changesOf = (name: string) =>
    localChanges(actorFields(before, name, actors), actorFields(after, name, actors), reads);
  const others = actors.names.filter((name) => name !== lane);
  const hasDescription = transition.kind === 'action' && transition.words !== undefined;
  return {
    lane,
    transition: withoutActor(transition, lane),
    changes: [
      ...(hasDescription ? [] : changesOf(lane)),
      ...others.flatMap((name) => changesOf(name).map((line) => `${name}: ${line}`)),
    ],
    shared: [
      ...describeChanges(sharedFields(before, actors), sharedFields(after, actors)),
      ...unchangedWrites,
    ],
  };
}

/** A transition without its member, if the lane already names the member in full. */
function withoutActor(transition: Transition, lane: string): Transition {
  if (transition.kind !== 'action') return transition;
  const { member, choice = member, ...rest } = transition;
  return choice !== undefined && nameOf(choice) === lane ? rest : transition;
}
