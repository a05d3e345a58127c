/** Checks that a liveness counterexample satisfies the fairness assumptions, and explains why it does. */

import {
  type Fairness,
  type FairTerm,
  type Term,
  termName,
} from '../../language/property/fairness.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { joinNames } from '../../language/values/format.ts';
import { risingSpans } from '../../language/values/rising-spans.ts';
import { FairTerms } from '../semantics/fairness-class.ts';
import type { Transition } from '../semantics/transition.ts';
import type { ModelState, Successor } from '../semantics/transition-system.ts';
import { endOf, type Run, statesOf } from './run.ts';

/** Whether an infinite run satisfies one term of a fairness assumption. */
interface FairnessCheck {
  /** Describes the term's transitions that are taken infinitely often, if any. If the term is unsatisfied, describes those never taken. */
  readonly text: string;
  readonly isSatisfied: boolean;
}

/** One fairness class in the repeated states of a run. */
interface ClassInCycle {
  readonly who: string;
  readonly isTaken: boolean;
  /** Whether the class belongs to a message that is in flight only for a limited time. */
  readonly isTemporary: boolean;
  /** The number of repeated states in which it is enabled. */
  readonly enabled: number;
}

/**
 * Checks each fairness assumption in the states that an infinite run repeats. It uses the plain semantics and shares
 * no code with the liveness search.
 *
 * @param loop the number of steps before the repeated part; all steps, if the run stops at its end
 * @param risen the families of rising numbers that are all higher after each cycle. A message with such a number
 * differs in each cycle, so it is in flight only for a limited time, and its delivery is not enabled for ever.
 */
export function checkFairness(
  configuration: Configuration,
  fairness: readonly Fairness[],
  run: Run,
  loop: number,
  risen: ReadonlySet<string>,
): readonly FairnessCheck[] {
  const meaning = new FairTerms(configuration.model);
  const { system } = run;
  const states = loop === run.steps.length ? [endOf(run)] : statesOf(run).slice(loop, -1);
  const enabled = states.map((state) => changesOf(run, state));
  const all = statesOf(run);
  const taken = run.steps.flatMap(({ transition, target }, step) =>
    step >= loop && system.key(target) !== system.key(all[step]!) ? [transition] : [],
  );
  return fairness.flatMap(({ strength, terms }) =>
    terms.map((term) => {
      const keysIn = (transitions: readonly Transition[]) => classesIn(term, transitions, meaning);
      const takenKeys = keysIn(taken);
      const enabledKeys = enabled.map((changes) =>
        keysIn(changes.map(({ transition }) => transition)),
      );
      const temporary = new Set(
        enabled.flat().flatMap(({ transition, taken }) => {
          const found = meaning.classOf(term, transition);
          const hasRisen = [...risingSpans(taken?.message).keys()].some((family) =>
            risen.has(family),
          );
          return found?.isSingleMessage && hasRisen ? [found.key] : [];
        }),
      );
      const names = new Map(enabledKeys.flatMap((classes) => [...classes]));
      const classes = [...names].map(([key, who]) => ({
        who,
        isTaken: takenKeys.has(key),
        isTemporary: temporary.has(key),
        enabled: enabledKeys.filter((keys) => keys.has(key)).length,
      }));
      return checkTerm(strength, meaning.resolve(term), classes, states.length);
    }),
  );
}

/** The successors that differ from a state, including those that exceed a bound. */
const changesOf = ({ system }: Run, state: ModelState): readonly Successor[] =>
  system.successors(state).filter(({ target }) => system.key(target) !== system.key(state));

/** Maps the keys of the transitions' fairness classes to their labels. */
const classesIn = (
  term: FairTerm,
  transitions: readonly Transition[],
  meaning: FairTerms,
): ReadonlyMap<string, string> =>
  new Map(
    transitions.flatMap((transition) => {
      const found = meaning.classOf(term, transition);
      return found === undefined ? [] : [[found.key, found.who] as const];
    }),
  );

function checkTerm(
  strength: Fairness['strength'],
  term: Term,
  classes: readonly ClassInCycle[],
  states: number,
): FairnessCheck {
  const isUnfair = ({ isTaken, isTemporary, enabled }: ClassInCycle) =>
    !isTaken && !isTemporary && (strength === 'strong' || enabled === states);
  const namesOf = (some: readonly ClassInCycle[]) =>
    joinNames(some.map(({ who }) => who).filter((who) => who !== ''));
  const unfair = classes.filter(isUnfair);
  if (unfair.length === 0)
    return {
      text: goingOn(
        term,
        classes.filter(({ isTaken }) => isTaken),
        namesOf,
      ),
      isSatisfied: true,
    };
  const who = namesOf(unfair);
  return {
    text: `${strength} fairness of ${termName(term)}: enabled and NEVER TAKEN${who === '' ? '' : ` (${who})`}`,
    isSatisfied: false,
  };
}

/** Describes the repeated transitions: `every message is delivered`, `proposer-1 and proposer-2 repeat prepare`. */
function goingOn(
  term: Term,
  taken: readonly ClassInCycle[],
  namesOf: (some: readonly ClassInCycle[]) => string,
): string {
  if (taken.length === 0) return '';
  const known = 'environment' in term ? goingOnInNetwork(term.environment) : undefined;
  if (known !== undefined) return known;
  const who = namesOf(taken);
  const name = 'action' in term ? term.action : termName(term);
  if (who === '') return `${name} repeats`;
  const verb = 'role' in term ? 'continue' : 'repeat';
  return `${who} ${verb}${taken.length === 1 ? 's' : ''}${'role' in term ? '' : ` ${name}`}`;
}

function goingOnInNetwork(name: string): string | undefined {
  if (name === 'deliver') return 'every message is delivered';
  if (name === 'tick') return 'time passes';
  const [, kind] = /^receive (.*)$/s.exec(name) ?? [];
  return kind && `every ${kind} is received`;
}
