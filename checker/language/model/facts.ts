/** Implements `remember`, a history variable that consists of growing sets of facts. */

import { isOrdered, isRecord, Set } from 'immutable';
import { mapValues } from '../collections.ts';
import { DynamicVariable } from '../dynamic-variable.ts';
import { ModelError } from '../errors.ts';
import { unknownName } from '../suggestions.ts';
import { a, aFunction, fields, optional, recordOf, validateArguments } from '../validators.ts';
import { isPlain } from '../values/canonical-key.ts';
import type { ProcessId } from '../values/process-id.ts';
import { value } from '../values/value.ts';
import { definedBy } from '../values/wrappers.ts';
import { addHistory } from './history.ts';
import type { StepKind } from './instance.ts';
import { aModel } from './model.ts';
import type { Protocol } from './protocol.ts';
import type { Rules } from './rules.ts';

/** Sets of facts, by kind. */
type Facts = { readonly [kind: string]: Set<unknown> };

interface FactsDefinition<Locals, F extends Facts> {
  /** Each kind of fact with those that are true at the start: `{ elected: Set<Elected>() }`. */
  readonly facts: F;
  /**
   * For each role, a function that returns the facts that a step establishes. Each kind has one fact, several, or a falsy value for none.
   * A fact that can itself be `false`, `null` or `undefined` must be in an array: `condition && [fact]`.
   */
  readonly by: {
    readonly [Role in keyof Locals]?: (
      before: Locals[Role],
      after: Locals[Role],
      self: ProcessId,
      kind: StepKind,
    ) => {
      readonly [Kind in keyof F]?: BareFact<F[Kind]> | (Iterable<FactOf<F[Kind]>> & object) | Falsy;
    };
  };
}

type FactOf<S> = S extends Set<infer Fact> ? Fact : never;
type Falsy = false | null | undefined;

/**
 * A fact outside an array, unless its type includes a value that means "no fact". `Rest` is that type without such values. Unlike `Exclude`,
 * inference also gives an answer for a type parameter.
 */
type BareFact<S> = S extends Set<infer Fact> & Iterable<infer Rest | Falsy>
  ? { fact: Fact } extends { fact: Rest }
    ? Fact
    : never
  : never;

/** Is told the kind of a fact that is recorded as a bare `true`, whose counterpart `false` would be dropped. */
export const bareTrueListener = new DynamicVariable<(kind: string) => void>(() => {});

type StepArguments = readonly [before: unknown, after: unknown, self: ProcessId, kind: StepKind];

/**
 * Returns a protocol with a history variable that collects facts, which are plain values, in sets.
 *
 * ```ts
 * remember(raft, {
 *   facts: { elected: Set<{ leader: ProcessId; term: Term }>() },
 *   by: {
 *     server: (before, after, self) => ({
 *       elected: after.role === 'leader' && before.role !== 'leader' && { leader: self, term: after.term },
 *     }),
 *   },
 * })
 * ```
 *
 * @param protocol a protocol without a history variable
 * @param definition `facts` has an initial Immutable.js `Set` for each kind of fact. `by` has a function for each role of interest,
 * which returns the new facts of a step by kind: one fact, an array of them, or `false`.
 */
export function remember<Locals, Parameters, R extends Rules, F extends Facts>(
  protocol: Protocol<Locals, Parameters, undefined, R>,
  definition: FactsDefinition<Locals, F>,
): Protocol<Locals, Parameters, Readonly<F>, R> {
  validateArguments('remember', ARGUMENTS, { protocol, definition });
  const { facts, by } = definition;
  type FactFunction = (...step: StepArguments) => object;
  const toEventFunction =
    (getFacts: FactFunction) =>
    (...step: StepArguments) => {
      const newFacts = Object.entries(getFacts(...step)).flatMap(([kind, result]) => {
        if (!Object.hasOwn(facts, kind))
          throw new ModelError(unknownName('fact kind', kind, Object.keys(facts)));
        if (result === true) bareTrueListener.value(kind);
        return toFacts(result).map((fact) => ({
          kind,
          fact: isPlain(fact) ? value(fact) : fact,
        }));
      });
      return newFacts.length === 0 ? undefined : newFacts;
    };
  const eventFunctions = Object.entries(by).map(([role, getFacts]) => [
    role,
    // It is only called with local states of its own role.
    toEventFunction(getFacts as FactFunction),
  ]);
  const observed = addHistory<Locals, Parameters, F, readonly { kind: string; fact: unknown }[], R>(
    protocol,
    {
      initial: facts,
      note: Object.fromEntries(eventFunctions),
      record: (history, newFacts) =>
        // The kinds are those of `facts`.
        mapValues(history, (oldFacts, kind) =>
          oldFacts.union(newFacts.flatMap((entry) => (entry.kind === kind ? [entry.fact] : []))),
        ) as F,
      // An `OrderedSet` also records the order of its facts.
      isMonotonic: !Object.values(facts).some(isOrdered),
    },
  );
  return definedBy(observed, definition);
}

const ARGUMENTS = {
  protocol: aModel('protocol'),
  definition: fields({
    facts: recordOf(a('an Immutable.js Set', Set.isSet)),
    by: recordOf(optional(aFunction)),
  }),
};

/** Normalises a result to an array of facts. An iterable other than a Record stands for several. */
function toFacts(result: unknown): readonly unknown[] {
  if (result === undefined || result === null || result === false) return [];
  const isSingle = typeof result !== 'object' || isRecord(result) || !(Symbol.iterator in result);
  // `isSingle` has tested for an iterator.
  return isSingle ? [result] : [...(result as Iterable<unknown>)];
}
