/**
 * Reconstructs counterexamples and witnesses after a search. The search stores only the index of each step, so this file replays those
 * steps, undoes any symmetry reduction, and converts the states back into the model's values. A trace here holds state vectors, and a
 * `SearchPath` holds the same states as JSON.
 */

import { sumOf } from '../../../language/collections.ts';
import { InternalError } from '../../../language/errors.ts';
import { stringifyJson } from '../../../language/values/canonical.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import type { Lasso } from '../../liveness/decide.ts';
import { familiesRaisedBy, type Graph } from '../../liveness/graph.ts';
import type { Transition } from '../../semantics/transition.ts';
import type { SearchPath } from '../../trace/trace.ts';
import type { CompiledModel } from '../compiled-model.ts';
import type { VectorSuccessor } from '../steps/steps.ts';
import type { Expander, IndexedStep } from './expander.ts';
import type { IndexPath } from './parent-pointers.ts';
import type { Discovery, Search } from './search.ts';

/** A path through concrete, unreduced states, each a vector of value ids. */
export interface VectorTrace {
  readonly start: Int32Array;
  readonly steps: readonly VectorSuccessor[];
}

/** The counterexample of a liveness property. */
export interface LassoPath {
  readonly path: SearchPath & { readonly loop: number };
  /** The beginning of the path, up to the source of the lasso. Any other trace to that state would serve as well. */
  readonly leadIn: VectorTrace;
}

/** The trace to a violation or witness. */
export function traceToDiscovery(
  search: Search,
  { property, indexPath, step }: Discovery,
): VectorTrace {
  const { compiled, expander } = search;
  const trace = traceAlong(search, indexPath());
  if (step === undefined) return trace;
  const previous = endOf(trace);
  const { byStep } = compiled.propertyChecker.testsOf(property);
  const last = findStep(expander, previous, (candidate) =>
    compiled.orbits === undefined ? candidate.number === step : byStep(previous, candidate),
  );
  return { ...trace, steps: [...trace.steps, last] };
}

export const pathAlong = (search: Search, indexPath: IndexPath): SearchPath =>
  traceToPath(search.compiled, traceAlong(search, indexPath));

/** The total number of steps among which a path chooses its own. */
export function countAlternativesAlong(search: Search, indexPath: IndexPath): number {
  const { start, steps } = traceAlong(search, indexPath);
  const sources = [start, ...steps.slice(0, -1).map(({ state }) => state)];
  return sumOf(sources, (state) => search.expander.stepsFrom(state).length);
}

/**
 * The path to the source of a lasso, continued along its stem and cycle. If rising numbers increase on the cycle of a reduced search, the
 * path ends in a shifted copy of the state in which the cycle starts.
 */
export function lassoPathOf(
  search: Search,
  graph: Graph,
  { source, stem, cycle }: Lasso,
): LassoPath {
  const { compiled, expander } = search;
  const { labels, orbits } = compiled;
  const { start, steps } = traceAlong(search, search.indexPathTo(source));
  const allSteps = [...steps];
  for (const edge of [...stem, ...cycle]) {
    const previous = endOf({ start, steps: allSteps });
    const edgeLabel = graph.labels[edge]!;
    const signature = signatureOf(labels.transitionOf(edgeLabel));
    const choice = canonicalKey(labels.choices.get(edgeLabel));
    const target = search.stateAt(graph.targets[edge]!);
    const isOfEdge = ({ label, state }: VectorSuccessor): boolean =>
      orbits === undefined
        ? label === edgeLabel
        : orbits.familiesRaisedBetween(previous, state) === familiesRaisedBy(graph, edge) &&
          signatureOf(labels.transitionOf(label)) === signature &&
          canonicalKey(labels.choices.get(label)) === choice;
    const isWanted = (step: IndexedStep) =>
      areEqual(representative(compiled, step.state), target) && isOfEdge(step);
    allSteps.push(findStep(expander, previous, isWanted));
  }
  const path = traceToPath(compiled, { start, steps: allSteps });
  return { path: { ...path, loop: steps.length + stem.length }, leadIn: { start, steps } };
}

export const traceToPath = (
  compiled: CompiledModel,
  { start, steps }: VectorTrace,
): SearchPath => ({
  initial: compiled.jsonOf(start),
  ...(compiled.slotLayout &&
    compiled.initial.length > 1 && {
      initialIndex: compiled.initial.findIndex((state) => areEqual(state, start)),
    }),
  steps: steps.flatMap(({ label, state }) => {
    const transition = compiled.labels.transitionOf(label);
    return transition === undefined ? [] : [{ transition, state: compiled.jsonOf(state) }];
  }),
});

/**
 * Replays an index path. A reduced search took its steps from representatives, so each is replaced by a concrete step into the same orbit.
 * Such a step exists because the states of an orbit have the same steps, up to permutations and shifts.
 */
export function traceAlong(
  { compiled, expander }: Search,
  [first = 0, ...numbers]: IndexPath,
): VectorTrace {
  const { orbits } = compiled;
  const start = compiled.initial[first]!;
  const steps: VectorSuccessor[] = [];
  let current = representative(compiled, start);
  for (const number of numbers) {
    const reducedStep = findStep(expander, current, (step) => step.number === number);
    current = representative(compiled, reducedStep.state);
    steps.push(
      orbits === undefined
        ? reducedStep
        : findStep(expander, endOf({ start, steps }), ({ state }) =>
            areEqual(representative(compiled, state), current),
          ),
    );
  }
  return { start, steps };
}

export const endOf = ({ start, steps }: VectorTrace): Int32Array => steps.at(-1)?.state ?? start;

function findStep(
  expander: Expander,
  state: Int32Array,
  isWanted: (step: IndexedStep) => boolean,
): IndexedStep {
  const step = expander.stepsFrom(state).find(isWanted);
  if (step === undefined)
    throw new InternalError('no step connects two consecutive states of a path');
  return step;
}

const representative = ({ orbits }: CompiledModel, state: Int32Array): Int32Array =>
  orbits === undefined ? state : orbits.representativeOf(state);

/** Identifies a transition while ignoring the contents of its message, whose rising numbers may be shifted. */
export const signatureOf = (transition: Transition | undefined): string =>
  transition === undefined
    ? ''
    : stringifyJson({
        ...transition,
        ...('message' in transition ? { message: transition.message.kind } : {}),
        ...('during' in transition ? { during: signatureOf(transition.during) } : {}),
      });

export const areEqual = (a: Int32Array, b: Int32Array): boolean =>
  a.every((id, slot) => id === b[slot]);
