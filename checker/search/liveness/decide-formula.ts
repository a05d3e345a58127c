import { type Formula, negate } from '../../language/property/formula.ts';
import { type Automaton, buildAutomaton } from './automaton.ts';
import { type Lasso, type LivenessVerdict, nearestLasso } from './decide.ts';
import { findFairComponents } from './fair-components.ts';
import { type FairnessConstraints, type Graph, hasPrunedTransition } from './graph.ts';
import {
  buildProduct,
  enabledTransitions,
  type Product,
  STUTTER,
  type Valuation,
} from './product.ts';
import { ShortestPaths } from './shortest-paths.ts';

/**
 * Model-checks a temporal formula: it holds if the automaton of its negation accepts no fair execution of the graph (Vardi and Wolper,
 * 1986). Yields periodically.
 * @param name the name of the property
 * @throws ModelError if the formula is too large
 */
export function* decideFormula(
  graph: Graph,
  fairness: FairnessConstraints,
  name: string,
  formula: Formula,
  valuation: Valuation,
): Generator<void, LivenessVerdict, void> {
  const automaton = yield* buildAutomaton(negate(formula), name);
  const product = yield* buildProduct(graph, fairness, automaton, valuation);
  const lasso = findAcceptedLasso(product);
  if (lasso !== undefined) return { verdict: 'violated', lasso };
  const liveStates = yield* liveStatesOf(automaton);
  const isUndecided = product.states.some(
    (state, id) =>
      hasPrunedTransition(graph, state) &&
      enabledTransitions(automaton, valuation, state, product.automatonStates[id]!).some(({ to }) =>
        liveStates.has(to),
      ),
  );
  return isUndecided ? { verdict: 'undecided', isEverTriggered: true } : { verdict: 'holds' };
}

const alwaysTrue = () => true;

/** The nearest accepted execution, without its stuttering steps. */
function findAcceptedLasso({ graph, fairness, states, edges }: Product): Lasso | undefined {
  const paths = new ShortestPaths(graph, (edge) => edges[edge] === STUTTER);
  const subgraph = {
    states: paths.reachable(graph.roots, alwaysTrue),
    pathTo: (state: number) => paths.pathTo(state),
  };
  const lasso = nearestLasso(graph, fairness, subgraph, alwaysTrue);
  if (lasso === undefined) return undefined;
  const steps = (productEdges: readonly number[]) =>
    productEdges.map((edge) => edges[edge]!).filter((edge) => edge !== STUTTER);
  return {
    source: states[lasso.source]!,
    stem: steps(lasso.stem),
    cycle: steps(lasso.cycle),
    ...(lasso.component && { component: lasso.component.map((id) => states[id]!) }),
  };
}

/** The states from which an automaton accepts some sequence of states and steps, of whatever model. */
function* liveStatesOf(automaton: Automaton): Generator<void, ReadonlySet<number>, void> {
  const singleLoop = {
    size: 1,
    roots: Int32Array.of(0),
    offsets: Int32Array.of(0, 1),
    targets: Int32Array.of(0),
    labels: Int32Array.of(0),
  };
  const valuation = { holdsIn: alwaysTrue, holdsOn: alwaysTrue };
  const noFairness = { classesOf: [], strong: [] };
  const product = yield* buildProduct(singleLoop, noFairness, automaton, valuation);
  const { graph, fairness, automatonStates } = product;
  const allStates = Int32Array.from(automatonStates.keys());
  const componentIds = findFairComponents(graph, fairness, allStates, alwaysTrue);
  const live = new Set(automatonStates.filter((_, id) => componentIds[id] !== 0));
  for (let previousSize = -1; previousSize < live.size; ) {
    previousSize = live.size;
    for (const [automatonState, transitions] of automaton.transitions.entries())
      if (transitions.some(({ to }) => live.has(to))) live.add(automatonState);
  }
  return live;
}
