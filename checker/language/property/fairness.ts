/** The API for the fairness assumptions of liveness properties, and for selecting the transitions that they apply to. */

import { ModelError } from '../errors.ts';
import {
  a,
  aString,
  either,
  isObject,
  listOf,
  type Validator,
  validateArguments,
} from '../validators.ts';
import { canonicalJson, type Json } from '../values/canonical.ts';
import { formatJson } from '../values/format.ts';

/** All steps of each process of a role. Made by `stepsOf`. */
export interface RoleTerm {
  readonly role: string;
}

/** An action of the model. Made by `action`. */
export interface ActionTerm {
  readonly action: string;
  /** The only `forEach` member, process or role that it applies to. */
  readonly of?: Json;
}

/** A transition that no action of the model makes. Made by `environment`. */
export interface EnvironmentTerm {
  readonly environment: string;
}

/** Several terms as one: it is fair if any of their transitions happens. Made by `oneOf`. */
export interface OneOfTerm {
  readonly oneOf: readonly FairTerm[];
}

/** The type of `anyStep`. */
export interface AnyStepTerm {
  readonly anyStep: true;
}

/**
 * The transitions that a fairness assumption is about:
 *
 * - the name of an action
 * - `timer NAME`: a timer handler
 * - `deliver`: the delivery of each message; `receive KIND`: of each message of a kind
 * - `tick`: the passing of time
 * - the name of a fault; `heal` and `resume`: the end of a partition and of a pause
 * - `stepsOf(role)`: all steps of each process of a role
 * - `action(name, member)`: an action for one member, process or role only
 * - `oneOf(…)`: any of several terms; `anyStep`: any transition that is not a fault
 *
 * If an action has one of the other names, the name means the action; `environment('deliver')` means the other.
 */
export type FairTerm = string | Term;

/** A term whose meaning does not depend on the names of a model. */
export type Term = RoleTerm | ActionTerm | EnvironmentTerm | OneOfTerm | AnyStepTerm;

/** A fairness assumption of a liveness property. Made by `weak` and `strong`. */
export interface Fairness {
  readonly strength: 'weak' | 'strong';
  readonly terms: readonly FairTerm[];
}

/**
 * Assumes weak fairness: a transition that stays enabled forever is taken eventually. It applies to each process
 * and each message separately: with `weak('timeout')` every process that can always time out eventually does so.
 */
export const weak = (...terms: readonly FairTerm[]): Fairness => createFairness('weak', terms);

/**
 * Assumes strong fairness: a transition that is enabled infinitely often is taken infinitely often. It applies to each
 * process and each message separately.
 */
export const strong = (...terms: readonly FairTerm[]): Fairness => createFairness('strong', terms);

function createFairness(strength: Fairness['strength'], terms: readonly FairTerm[]): Fairness {
  validateArguments(strength, TERMS, { terms });
  return { strength, terms };
}

const TERM_OBJECT = a(
  '',
  (value) =>
    isObject(value) &&
    ['role', 'action', 'environment', 'oneOf', 'anyStep'].some((field) => field in value),
);
const TERM: Validator = either(
  'the name of an action or another transition, or created with stepsOf, action, environment or oneOf',
  aString,
  TERM_OBJECT,
);
const TERMS = { terms: listOf(TERM) };

/** For `weak` and `strong`: all steps of each process of a role, by actions, timers and messages. */
export const stepsOf = (role: string): RoleTerm => {
  validateArguments('stepsOf', { role: aString }, { role });
  return { role };
};

/**
 * For `weak` and `strong`: an action of the model, whatever else has its name.
 * @param subject the only member of `forEach`, the only process, or the name of the only role that it is about. Default: each on its own
 */
export const action = (name: string, ...rest: [subject?: unknown]): ActionTerm => {
  validateArguments('action', { name: aString }, { name });
  if (rest.length === 0) return { action: name };
  // A member that was looked up and not found; fairness for all of them would assume more than was meant.
  if (rest[0] === undefined)
    throw new ModelError(
      `action "${name}": the second argument is undefined. Pass a member, a process or a role, or omit the argument to apply fairness to each one separately.`,
    );
  return { action: name, of: canonicalJson(rest[0]) };
};

/**
 * For `weak` and `strong`: a transition that is not an action of the model, such as `environment('deliver')` or `environment('restart')`.
 * Only needed where an action has the same name.
 */
export const environment = (name: string): EnvironmentTerm => {
  validateArguments('environment', { name: aString }, { name });
  return { environment: name };
};

/**
 * For `weak` and `strong`: several terms as one. It is fair if any of their transitions happens, for any process, member or message:
 * `weak(oneOf('read', 'write'))` is `WF_vars(Read \/ Write)` of TLA+.
 */
export const oneOf = (...terms: readonly FairTerm[]): OneOfTerm => {
  validateArguments('oneOf', TERMS, { terms });
  return { oneOf: terms };
};

/** For `weak` and `strong`: any transition that is not a fault. `weak(anyStep)` is `WF_vars(Next)` of TLA+. */
export const anyStep: AnyStepTerm = Object.freeze({ anyStep: true });

/** The name of a fair term, for reports. */
export function termName(term: FairTerm): string {
  if (typeof term === 'string') return term;
  if ('role' in term) return `steps of ${term.role}`;
  if ('action' in term)
    return term.of === undefined ? term.action : `${term.action} ${formatJson(term.of)}`;
  if ('environment' in term) return term.environment;
  return 'oneOf' in term ? term.oneOf.map(termName).join(' or ') : 'any step';
}
