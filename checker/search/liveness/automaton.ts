/** Translates a temporal formula (LTL) into a Büchi automaton, whose product with the state graph the liveness search explores. */

import { getOrCreate } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import { type Formula, formatFormula, predicatesIn } from '../../language/property/formula.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import {
  type AtomicFormula,
  type Literal,
  mergePersistent,
  type Recurrence,
  recurrenceOf,
} from './recurrence.ts';

/** The conditions of a transition on one state of an execution and the step from that state. */
interface Label {
  /** The literals that must hold in the state. */
  readonly stateLiterals: readonly Literal[];
  /** The literals that must hold for the step, if it changes the state. */
  readonly stepLiterals: readonly Literal[];
  /** The literals that must hold for the step, which must change the state. */
  readonly changeLiterals: readonly Literal[];
}

export interface AutomatonTransition extends Label {
  readonly to: number;
  /** The eventualities that the transition postpones. */
  readonly postponed: readonly number[];
  /** The eventualities that it postpones unless one of their literals holds, in the state or for a step that changes it. */
  readonly recurrences: readonly NamedRecurrence<number>[];
}

interface NamedRecurrence<Name> extends Recurrence {
  readonly eventuality: Name;
}

/**
 * A generalised Büchi automaton: it accepts an execution if, for each eventuality, it makes infinitely many transitions that do not postpone it.
 * Its first state is initial.
 */
export interface Automaton {
  /** The transitions from each state. */
  readonly transitions: readonly (readonly AutomatonTransition[])[];
  readonly eventualities: number;
}

/** No formula that a person can read needs more states than this. */
const MAX_STATES = 4096;

/** A transition under construction, with the formulas for the next state and the keys of those already expanded. */
interface PartialTransition extends Label {
  readonly postponed: readonly string[];
  readonly recurrences: readonly NamedRecurrence<string>[];
  readonly next: ReadonlyMap<string, Formula>;
  readonly expanded: ReadonlySet<string>;
}

const EMPTY_TRANSITION: PartialTransition = {
  stateLiterals: [],
  stepLiterals: [],
  changeLiterals: [],
  postponed: [],
  recurrences: [],
  next: new Map(),
  expanded: new Set(),
};

/**
 * Builds the automaton that accepts the executions that satisfy a formula. Each of its states is a set of formulas that must hold from now
 * on (Gerth, Peled, Vardi and Wolper, "Simple On-the-fly Automatic Verification of Linear Temporal Logic", 1995; with acceptance conditions
 * on transitions instead of states, as in Couvreur, 1999). A recurrence (`[]<>P`) needs no states or transitions of its own. Yields periodically.
 * @param name the name of the property
 * @throws ModelError if the automaton has too many states
 */
export function* buildAutomaton(formula: Formula, name: string): Generator<void, Automaton, void> {
  const predicates = predicatesIn(formula);
  const encoder: Encoder = {
    keyOf: (subformula) =>
      formatFormula(subformula, (predicate) => `${predicates.indexOf(predicate)}`),
    literal: ({ predicate, expected }) => ({ predicate: predicates.indexOf(predicate), expected }),
  };
  const ids = new Map<string, number>();
  const states: (readonly Formula[])[] = [];
  const idOf = (all: ReadonlyMap<string, Formula>): number =>
    getOrCreate(ids, [...all.keys()].sort().join(), () => {
      if (states.length === MAX_STATES)
        throw new ModelError(`formula "${name}" is too large. Split it into several properties.`);
      return states.push([...all.values()]) - 1;
    });
  const eventualities = new Map<string, number>();
  const eventuality = (key: string) => getOrCreate(eventualities, key, () => eventualities.size);
  const transitions: (readonly AutomatonTransition[])[] = [];
  const normalised = mergePersistent(formula);
  idOf(new Map([[encoder.keyOf(normalised), normalised]]));
  for (let state = 0; state < states.length; state++) {
    yield;
    const partials = expand(encoder, states[state]!, EMPTY_TRANSITION).map(withoutContradictions);
    const outgoing = partials.map(({ next, postponed, recurrences, expanded: _, ...label }) => ({
      to: idOf(next),
      ...label,
      postponed: postponed.map(eventuality).sort((a, b) => a - b),
      recurrences: recurrences.map((entry) => ({
        ...entry,
        eventuality: eventuality(entry.eventuality),
      })),
    }));
    transitions.push(uniqueBy(outgoing, (transition) => JSON.stringify(transition)));
  }
  return { transitions, eventualities: eventualities.size };
}

/** Encodes subformulas as keys, and predicates as numbered literals. */
interface Encoder {
  readonly keyOf: (subformula: Formula) => string;
  readonly literal: (atom: AtomicFormula) => Literal;
}

/** The tableau expansion: all extensions of a partial transition that make every formula of a list true. */
function expand(
  encoder: Encoder,
  [first, ...rest]: readonly Formula[],
  partial: PartialTransition,
): readonly PartialTransition[] {
  if (first === undefined) return [partial];
  const key = encoder.keyOf(first);
  if (partial.expanded.has(key)) return expand(encoder, rest, partial);
  const expanded = new Set([...partial.expanded, key]);
  const next = new Map([...partial.next, [key, first]]);
  const recurrence = recurrenceOf(first, encoder.literal);
  if (recurrence !== undefined) {
    const recurrences = [...partial.recurrences, { ...recurrence, eventuality: key }];
    return expand(encoder, rest, { ...partial, expanded, next, recurrences });
  }
  const postpone = () =>
    expand(encoder, rest, { ...partial, expanded, next, postponed: [...partial.postponed, key] });
  const require = (field: keyof Label, atom: AtomicFormula, obligations = partial.next) => {
    const all = {
      ...partial,
      expanded,
      next: obligations,
      [field]: [...partial[field], encoder.literal(atom)],
    };
    return isConsistent(all) ? expand(encoder, rest, all) : [];
  };
  switch (first.operator) {
    case 'atom':
      return require('stateLiterals', first);
    case 'every step':
      return require('stepLiterals', first, next);
    case 'some step':
      return [...require('changeLiterals', first), ...postpone()];
    case 'and':
      return expand(encoder, [...first.operands, ...rest], { ...partial, expanded });
    case 'or':
      return first.operands.flatMap((disjunct) =>
        expand(encoder, [disjunct, ...rest], { ...partial, expanded }),
      );
    case 'always':
      return expand(encoder, [first.operand, ...rest], { ...partial, expanded, next });
    case 'eventually':
      return [
        ...expand(encoder, [first.operand, ...rest], { ...partial, expanded }),
        ...postpone(),
      ];
  }
}

/** Removes the literals of recurrences that a partial transition contradicts. An eventuality without any is postponed. */
function withoutContradictions(partial: PartialTransition): PartialTransition {
  const { stateLiterals, stepLiterals, changeLiterals, postponed } = partial;
  const all = partial.recurrences.map((entry) => ({
    ...entry,
    stateLiterals: entry.stateLiterals.filter((literal) => !contradicts([literal], stateLiterals)),
    changeLiterals: entry.changeLiterals.filter(
      (literal) => !contradicts([literal], [...changeLiterals, ...stepLiterals]),
    ),
  }));
  const isPossible = (recurrence: Recurrence) =>
    recurrence.stateLiterals.length + recurrence.changeLiterals.length > 0;
  const others = all.filter((entry) => !isPossible(entry)).map(({ eventuality }) => eventuality);
  return { ...partial, recurrences: all.filter(isPossible), postponed: [...postponed, ...others] };
}

/** Whether no predicate must be both true and false, in the state or of a step that changes it. */
const isConsistent = ({ stateLiterals, stepLiterals, changeLiterals }: Label): boolean =>
  !contradicts(stateLiterals, stateLiterals) &&
  !contradicts(changeLiterals, [...changeLiterals, ...stepLiterals]);

/** Whether some predicate must be true in one list and false in the other. */
const contradicts = (left: readonly Literal[], others: readonly Literal[]): boolean =>
  left.some(({ predicate, expected }) =>
    others.some((literal) => literal.predicate === predicate && literal.expected !== expected),
  );
