/**
 * Calls the predicates of properties on the engine's encoded states. It builds their arguments as proxies that record which components
 * (interned parts of a state) are read, and memoises the results by those.
 */

import type { Predicate, Verdict } from '../../../language/property/property.ts';
import { formatModelValue } from '../../../language/values/format.ts';
import type { ProcessId } from '../../../language/values/process-id.ts';
import { type Components, type Reader, RenumberedReader } from '../memo/components.ts';
import { MemoisedPredicate, type PredicateReaders } from '../memo/memoised-predicate.ts';
import type { ModelCalls, ModelFunction } from '../memo/model-calls.ts';
import type { Speculation } from '../memo/whole-reads.ts';
import { SymmetryCheck, type TransformedStates } from '../reduction/symmetry-check.ts';
import { BeforeAndAfter } from './before-and-after.ts';

/** Decodes a state vector into the arguments of predicates. Protocols and state-machine models both implement it. */
export interface StateDecoder {
  readonly components: Components;
  /** Whether a function of the state may safely be evaluated on inputs that the search has not reached: see `speculationIn`. */
  readonly speculationOf?: (run: object) => Speculation | undefined;
  /** The two arguments of a predicate: the model's own state, and its `world`. */
  state(reader: Reader): unknown;
  world(reader: Reader): unknown;
  /** The components that hold the local states of a role's processes. */
  processes(role: string): readonly number[];
  /** The process whose local state is in a component. */
  id(component: number): ProcessId;
  /** The local state in a component. */
  local(reader: Reader, component: number): unknown;
}

/** The processes or ordered pairs for which a predicate is evaluated, as components. A whole-state predicate gets one empty list. */
export function processTuplesOf(
  predicate: Predicate,
  decoder: StateDecoder,
): readonly (readonly number[])[] {
  if (!('role' in predicate)) return [[]];
  const tuple = decoder.processes(predicate.role);
  if (predicate.type !== 'pair') return tuple.map((component) => [component]);
  return tuple.flatMap((first) =>
    tuple.filter((second) => second !== first).map((second) => [first, second]),
  );
}

/**
 * Memoises a predicate in one table for all processes or pairs.
 * @param location names the predicate in error messages
 * @param expected the truth value that is stored as 1; the other is stored as 0
 */
export function memoisedPredicate(
  location: string,
  predicate: Predicate,
  expected: boolean,
  decoder: StateDecoder,
  calls: ModelCalls,
  components: Components = decoder.components,
): MemoisedPredicate {
  const isBuiltIn = predicate.type === 'state' && predicate.isBuiltIn;
  const speculation = 'holds' in predicate ? decoder.speculationOf?.(predicate.holds) : undefined;
  const fn: ModelFunction<boolean> = { location, keyOf: String, isBuiltIn, speculation };
  return new MemoisedPredicate(
    components,
    processTuplesOf(predicate, decoder)[0] ?? [],
    (readers) => {
      const value = calls.call(
        fn,
        () => evaluate(predicate, decoder, readers, components) === true,
        () => formatInput(predicate, decoder, readers.whole),
        readers.whole.direct,
      );
      return value === expected ? 1 : 0;
    },
  );
}

/**
 * Checks that a memoised predicate is invariant under transformations, allowing a permutation to exchange its values among processes. The
 * check returns 1 if the predicate returns 1 for any of them.
 * @param format formats a result for an error message
 */
export const predicateCheck = (
  location: string,
  predicate: MemoisedPredicate,
  tuples: readonly (readonly number[])[],
  states: TransformedStates,
  format: (isExpected: boolean) => string,
): SymmetryCheck =>
  new SymmetryCheck(states, {
    location,
    resultOf: (state, isStored) =>
      Number(tuples.some((tuple) => predicate.evaluate(state, tuple, isStored) === 1)),
    directResultOf: (state) => predicate.evaluateDirectly(state),
    result: (image, _, onRead) => {
      const values = tuples.map((tuple) => predicate.evaluateWithReads(image, tuple, onRead) === 1);
      return states.transforms.keepsInitial
        ? format(values.includes(true))
        : values.map(format).join(', ');
    },
  });

/** Formats the input of a predicate: a state, or the states before and after a step. */
function formatInput({ type }: Predicate, decoder: StateDecoder, whole: Reader): string {
  const formatState = (reader: Reader) => formatModelValue(decoder.state(reader));
  return type === 'transition'
    ? `${formatState(new RenumberedReader(whole, 0, 2))} and then ${formatState(new RenumberedReader(whole, 1, 2))}`
    : formatState(whole);
}

function evaluate(
  predicate: Predicate,
  { state, world, local, id }: StateDecoder,
  readers: PredicateReaders,
  components: Components,
): Verdict {
  const { local: locals, whole } = readers;
  switch (predicate.type) {
    case 'state':
      return predicate.holds(state(whole), world(whole));
    case 'transition': {
      if (!(components instanceof BeforeAndAfter))
        throw new TypeError('a predicate over two states needs the components of both');
      const [before, after] = components.readers(whole);
      return predicate.holds(state(before), state(after), world(before), world(after));
    }
    case 'each':
      return predicate.holds(local(locals, 0), {
        get self() {
          return id(readers.processAt(0));
        },
        world: world(whole),
      });
    case 'pair':
      return predicate.holds(local(locals, 0), local(locals, 1), {
        get first() {
          return id(readers.processAt(0));
        },
        get second() {
          return id(readers.processAt(1));
        },
        world: world(whole),
      });
    case 'step':
      throw new TypeError('a step predicate is evaluated by StepPredicate');
    case 'refinement':
      throw new TypeError('a refinement is checked by RefinementChecker');
    case 'formula':
      throw new TypeError('the predicates of a formula are evaluated one by one');
  }
}
