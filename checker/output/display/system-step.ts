import { describeChanges } from '../../language/values/describe-changes.ts';
import { formatJson } from '../../language/values/format.ts';
import type { StateJson, Transition } from '../../search/semantics/transition.ts';
import {
  type Actors,
  actorFields,
  actorIn,
  actorName,
  sharedFields,
} from '../../search/trace/annotations/actors.ts';
import type { TraceStep } from '../../search/trace/trace.ts';

/** A step of a state-machine model, prepared for display. */
interface SystemStep {
  readonly lane: string | undefined;
  /** Without the actor that the lane names. */
  readonly transition: Transition;
  readonly changes: readonly string[];
  /** The changes of shared fields by an actor. */
  readonly shared: readonly string[];
}

/**
 * Prepares a step of a state-machine model for display: the actor that takes it, such as a thread, and its changes to its own state, to
 * that of other actors, and to shared fields. If the action has a description, that replaces the actor's own changes.
 */
export function describeSystemStep(
  { transition, changed, rewritten = [] }: TraceStep,
  before: StateJson,
  actors: Actors,
): SystemStep {
  const after = { ...before, ...changed };
  const rewrites = rewritten.map((field) => `${field} stays ${formatJson(before[field] ?? null)}`);
  const lane = actorIn(transition, actors);
  if (lane === undefined)
    return {
      lane,
      transition,
      changes: [...describeChanges(before, after), ...rewrites],
      shared: [],
    };
  const changesOf = (name: string) =>
    describeChanges(actorFields(before, name, actors), actorFields(after, name, actors));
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
      ...rewrites,
    ],
  };
}

/** A transition without its actor, if the lane already names the actor in full. */
function withoutActor(transition: Transition, lane: string): Transition {
  if (transition.kind !== 'action') return transition;
  const { member, choice = member, ...rest } = transition;
  return choice !== undefined && actorName(choice) === lane ? rest : transition;
}
