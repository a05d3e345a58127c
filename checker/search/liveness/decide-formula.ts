import { type Formula, negate } from '../../language/property/formula.ts';
import { type Automaton, automatonOf } from './automaton.ts';
import { type Decision, type Lasso, nearestLasso } from './decide.ts';
import { fairComponents } from './fair-components.ts';
import { type Fairness, type Graph, isCut } from './graph.ts';
import { type Letters, movesAt, type Product, productOf, STAYING } from './product.ts';
import { ShortestPaths } from './shortest-paths.ts';

/**
 * Model-checks a temporal formula: it holds if the automaton of its negation accepts no fair execution of the graph (Vardi and Wolper,
 * 1986). Yields periodically.
 * @param name the name of the property
 * @throws ModelError if the formula is too large
 */
export function* decideFormula(
  graph: Graph,
  fairness: Fairness,
  name: string,
  formula: Formula,
  letters: Letters,
): Generator<void, Decision, void> {
  const automaton = yield* automatonOf(negate(formula), name);
  const product = yield* productOf(graph, fairness, automaton, letters);
  const lasso = acceptedLasso(product);
  if (lasso !== undefined) return { verdict: 'violated', lasso };
  const isLive = yield* liveStatesOf(automaton);
  const isOpen = product.states.some(
    (state, number) =>
      isCut(graph, state) &&
      movesAt(automaton, letters, state, product.places[number]!).some(({ to }) => isLive.has(to)),
  );
  return isOpen ? { verdict: 'undecided', isEverRaised: true } : { verdict: 'holds' };
}

const any = () => true;

/** The nearest accepted execution, without its stuttering steps. */
function acceptedLasso({ graph, fairness, states, edges }: Product): Lasso | undefined {
  const paths = new ShortestPaths(graph, (edge) => edges[edge] === STAYING);
  const region = {
    states: paths.reachable(graph.roots, any),
    pathTo: (state: number) => paths.pathTo(state),
  };
  const lasso = nearestLasso(graph, fairness, region, any);
  if (lasso === undefined) return undefined;
  const steps = (some: readonly number[]) =>
    some.map((edge) => edges[edge]!).filter((edge) => edge !== STAYING);
  return { source: states[lasso.source]!, stem: steps(lasso.stem), cycle: steps(lasso.cycle) };
}

/** The states from which an automaton accepts some sequence of states and steps, of whatever model. */
function* liveStatesOf(automaton: Automaton): Generator<void, ReadonlySet<number>, void> {
  const anything = {
    size: 1,
    roots: Int32Array.of(0),
    starts: Int32Array.of(0, 1),
    targets: Int32Array.of(0),
    labels: Int32Array.of(0),
  };
  const letters = { now: any, step: any };
  const none = { classesOf: [], strong: [] };
  const { graph, fairness, places } = yield* productOf(anything, none, automaton, letters);
  const fair = fairComponents(graph, fairness, Int32Array.from(places.keys()), any);
  const live = new Set(places.filter((_, number) => fair[number] !== 0));
  for (let before = -1; before < live.size; ) {
    before = live.size;
    for (const [place, moves] of automaton.moves.entries())
      if (moves.some(({ to }) => live.has(to))) live.add(place);
  }
  return live;
}
