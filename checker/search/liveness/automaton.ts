/**
 * Translates a temporal formula (LTL) into a Büchi automaton, which the liveness search multiplies with the state graph.
 */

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

/** A transition (move) of the automaton. It reads one state of an execution and the step from that state. */
export interface AutomatonMove {
  readonly to: number;
  /** The literals that must hold in the state. */
  readonly now: readonly Literal[];
  /** The literals that must hold for the step, if it changes the state. */
  readonly every: readonly Literal[];
  /** The literals that must hold for the step, which must change the state. */
  readonly some: readonly Literal[];
  /** The eventualities that the move postpones. */
  readonly postponed: readonly number[];
  /** The eventualities that it postpones unless one of their literals holds, in the state or for a step that changes it. */
  readonly awaited: readonly AwaitedEventuality<number>[];
}

interface AwaitedEventuality<Name> extends Recurrence {
  readonly eventuality: Name;
}

/**
 * A generalised Büchi automaton: it accepts an execution if, for each eventuality, it makes infinitely many moves that do not postpone it.
 * Its first state is initial.
 */
export interface Automaton {
  /** The moves from each state. */
  readonly moves: readonly (readonly AutomatonMove[])[];
  readonly eventualities: number;
}

/** No formula that a person can read needs more states than this. */
const MAX_STATES = 4096;

/** A move under construction, with the formulas for the next state and the keys of those already expanded. */
type PartialMove = { readonly [Part in 'now' | 'every' | 'some']: readonly Literal[] } & {
  readonly postponed: readonly string[];
  readonly awaited: readonly AwaitedEventuality<string>[];
  readonly next: ReadonlyMap<string, Formula>;
  readonly expanded: ReadonlySet<string>;
};

const EMPTY_MOVE: PartialMove = {
  now: [],
  every: [],
  some: [],
  postponed: [],
  awaited: [],
  next: new Map(),
  expanded: new Set(),
};

/**
 * Builds the automaton that accepts the executions that satisfy a formula. Each of its states is a set of formulas that must hold from now
 * on (Gerth, Peled, Vardi and Wolper, "Simple On-the-fly Automatic Verification of Linear Temporal Logic", 1995; with acceptance conditions
 * on transitions instead of states, as in Couvreur, 1999). A recurrence (`[]<>P`) needs no states or moves of its own. Yields periodically.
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
  const numbers = new Map<string, number>();
  const states: (readonly Formula[])[] = [];
  const numberOf = (all: ReadonlyMap<string, Formula>): number => {
    const key = [...all.keys()].sort().join();
    const known = numbers.get(key);
    if (known !== undefined) return known;
    if (states.length === MAX_STATES)
      throw new ModelError(`formula "${name}" is too large. Split it into several properties.`);
    numbers.set(key, states.length);
    return states.push([...all.values()]) - 1;
  };
  const eventualities: string[] = [];
  const eventuality = (key: string): number => {
    const known = eventualities.indexOf(key);
    return known >= 0 ? known : eventualities.push(key) - 1;
  };
  const moves: (readonly AutomatonMove[])[] = [];
  const normalised = mergePersistent(formula);
  numberOf(new Map([[encoder.keyOf(normalised), normalised]]));
  for (let state = 0; state < states.length; state++) {
    yield;
    const partials = expand(encoder, states[state]!, EMPTY_MOVE).map(withoutImpossible);
    const outgoing = partials.map(({ now, every, some, postponed, awaited, next }) => ({
      to: numberOf(next),
      now,
      every,
      some,
      postponed: postponed.map(eventuality).sort((a, b) => a - b),
      awaited: awaited.map((entry) => ({ ...entry, eventuality: eventuality(entry.eventuality) })),
    }));
    moves.push(uniqueBy(outgoing, (move) => JSON.stringify(move)));
  }
  return { moves, eventualities: eventualities.length };
}

/** Encodes subformulas as keys, and predicates as numbered literals. */
interface Encoder {
  readonly keyOf: (subformula: Formula) => string;
  readonly literal: (atom: AtomicFormula) => Literal;
}

/** The tableau expansion: all extensions of a partial move that make every formula of a list true. */
function expand(
  encoder: Encoder,
  [first, ...rest]: readonly Formula[],
  move: PartialMove,
): readonly PartialMove[] {
  if (first === undefined) return [move];
  const key = encoder.keyOf(first);
  const continueWith = (formulas: readonly Formula[], to: PartialMove) =>
    expand(encoder, formulas, to);
  if (move.expanded.has(key)) return continueWith(rest, move);
  const expanded = new Set([...move.expanded, key]);
  const next = new Map([...move.next, [key, first]]);
  const recurrence = recurrenceOf(first, encoder.literal);
  if (recurrence !== undefined) {
    const awaited = [...move.awaited, { ...recurrence, eventuality: key }];
    return continueWith(rest, { ...move, expanded, next, awaited });
  }
  const postpone = () =>
    continueWith(rest, { ...move, expanded, next, postponed: [...move.postponed, key] });
  const require = (
    part: 'now' | 'every' | 'some',
    atom: AtomicFormula,
    obligations = move.next,
  ) => {
    const all = {
      ...move,
      expanded,
      next: obligations,
      [part]: [...move[part], encoder.literal(atom)],
    };
    return isConsistent(all) ? continueWith(rest, all) : [];
  };
  switch (first.operator) {
    case 'atom':
      return require('now', first);
    case 'every step':
      return require('every', first, next);
    case 'some step':
      return [...require('some', first), ...postpone()];
    case 'and':
      return continueWith([...first.operands, ...rest], { ...move, expanded });
    case 'or':
      return first.operands.flatMap((disjunct) =>
        continueWith([disjunct, ...rest], { ...move, expanded }),
      );
    case 'always':
      return continueWith([first.operand, ...rest], { ...move, expanded, next });
    case 'eventually':
      return [...continueWith([first.operand, ...rest], { ...move, expanded }), ...postpone()];
  }
}

/** Leaves out the awaited literals that a partial move excludes. An eventuality without any is postponed. */
function withoutImpossible(move: PartialMove): PartialMove {
  const { now, every, some, postponed } = move;
  const all = move.awaited.map((entry) => ({
    ...entry,
    now: entry.now.filter((literal) => !contradicts([literal], now)),
    some: entry.some.filter((literal) => !contradicts([literal], [...some, ...every])),
  }));
  const isPossible = (recurrence: Recurrence) => recurrence.now.length + recurrence.some.length > 0;
  const others = all.filter((entry) => !isPossible(entry)).map(({ eventuality }) => eventuality);
  return { ...move, awaited: all.filter(isPossible), postponed: [...postponed, ...others] };
}

/** Whether no predicate must be both true and false, in the state or of a step that changes it. */
const isConsistent = ({ now, every, some }: PartialMove): boolean =>
  !contradicts(now, now) && !contradicts(some, [...some, ...every]);

/** Whether some predicate must be true in one list and false in the other. */
const contradicts = (left: readonly Literal[], others: readonly Literal[]): boolean =>
  left.some(({ predicate, expected }) =>
    others.some((literal) => literal.predicate === predicate && literal.expected !== expected),
  );
