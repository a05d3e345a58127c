import { ModelError } from '../../../language/errors.ts';
import type { Subject } from '../../../language/model/subject.ts';
import type { Predicate, Property } from '../../../language/property/property.ts';
import { wrapPredicate } from '../../../language/property/wrap-predicates.ts';
import { markAsWrapper } from '../../../language/values/wrappers.ts';
import { casesOf, isWitness } from '../../semantics/evaluate-predicate.ts';

/** A situation that must occur for a property to be tested. */
export interface Premise {
  readonly witness: Property<Subject>;
  /** Why the property holds vacuously if the witness is unreachable. */
  readonly otherwise: string;
}

/** One function for all premises: each new one is examined for constants (`hidden-state/constants-in-scope.ts`). */
const always = (): boolean => true;

/** The premises of a property. The search looks for their witnesses together with the property. */
export function premisesOf({
  kind,
  name,
  predicate,
  trigger,
}: Property<Subject>): readonly Premise[] {
  if (isWitness(kind)) return [];
  const premises: Premise[] = [];
  const otherwise = whyWithoutCase(predicate);
  if (otherwise !== undefined && 'holds' in predicate) {
    const isOfSteps = predicate.over === 'step' || predicate.over === 'states';
    const witness = { ...predicate, holds: always };
    premises.push({
      witness: { kind: isOfSteps ? 'reachable-step' : 'reachable', name, predicate: witness },
      otherwise,
    });
  }
  if (kind === 'deadlock-free')
    premises.push({
      witness: { kind: 'reachable', name, predicate: opposite(predicate) },
      otherwise: 'every state is final',
    });
  if (trigger !== undefined)
    premises.push(
      {
        witness: { kind: 'reachable', name, predicate: trigger },
        otherwise: 'its trigger never occurs',
      },
      {
        witness: { kind: 'reachable', name, predicate: both(trigger, opposite(predicate)) },
        otherwise: 'its goal is already true whenever its trigger is',
      },
    );
  return premises;
}

/** A predicate that is true where two others are true of the same process or pair. One over the whole state concerns every process. */
function both(one: Predicate, other: Predicate): Predicate {
  const holds = (view: unknown, world: unknown): boolean => {
    const locals = (role: string) => [...Reflect.get(Object(view), role)];
    const state = { view, world, locals, inFlight: [], listeners: () => [] };
    const trueCases = (predicate: Predicate) =>
      [...casesOf(predicate, { state })].flatMap((it) => (it.verdict === true ? it.label : []));
    const isSame = (a: string, b: string) => a === b || a === '' || b === '';
    return trueCases(one).some((a) => trueCases(other).some((b) => isSame(a, b)));
  };
  return { over: 'state', holds };
}

/** A predicate that is true where another is not, or fails: one on the end of a run may not expect other states. */
const opposite = (predicate: Predicate): Predicate =>
  wrapPredicate(predicate, (run) => {
    const isNot = (...given: never[]): boolean => {
      try {
        return run(...given) !== true;
      } catch (error) {
        if (error instanceof ModelError) throw error;
        return true;
      }
    };
    // It gets what the function gets.
    return markAsWrapper(isNot, run) as unknown as typeof run;
  });

/** Why a predicate may have no case at all; undefined if every state is one. */
function whyWithoutCase(predicate: Predicate): string | undefined {
  switch (predicate.over) {
    case 'each':
      return `role ${predicate.role} has no process`;
    case 'pair':
      return `role ${predicate.role} has fewer than two processes`;
    case 'step':
      return `no process of role ${predicate.role} ever changes its state`;
    case 'states':
      return 'no transition changes the state';
    default:
      return undefined;
  }
}
