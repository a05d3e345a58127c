import { isLiveness } from '../../../../language/property/property.ts';
import type { Configuration } from '../../../../language/spec/configuration.ts';
import { Bits } from '../../../liveness/bits.ts';
import { decide, type Decision as Verdict } from '../../../liveness/decide.ts';
import { decideFormula } from '../../../liveness/decide-formula.ts';
import { type Demand, mayBeOpen } from '../../../liveness/demand.ts';
import type { Fairness, Graph } from '../../../liveness/graph.ts';
import { FairTerms } from '../../../semantics/fairness-class.ts';
import type { Decision } from '../../engine.ts';
import type { LivenessPredicate } from '../properties/liveness-predicates.ts';
import { lassoPathOf } from '../search/path.ts';
import type { Search } from '../search/search.ts';
import { fairClasses } from './fair-classes.ts';
import { lettersOf } from './formula-letters.ts';
import { stateGraph } from './state-graph.ts';

/** Whether a property is decided for good. */
export const isDecided = (results: ReadonlyMap<number, Decision>, property: number): boolean =>
  (results.get(property) ?? { kind: 'undecided' }).kind !== 'undecided';

/**
 * Decides the liveness properties on the states that a search has found. Yields like a strategy, and may be abandoned there:
 * properties that are not in `results` by then are undecided.
 * @param results receives the decision on each property, by number; those that it has stay
 * @param states the number of states to look at
 */
export function* decideLiveness(
  configuration: Configuration,
  search: Search,
  results: Map<number, Decision>,
  states: number = search.states,
): Generator<void, void, void> {
  const { compiled } = search;
  const demands = yield* evaluateDemands(configuration, search, states);
  const { formulas } = compiled.propertyChecker;
  const isWanted = (state: number) =>
    formulas.length > 0 || demands.some((demand) => mayBeOpen(demand, state));
  const graph = yield* stateGraph(search, states, isWanted);
  for (const [property, { name, kind, fairness = [] }] of configuration.properties.entries()) {
    if (!isLiveness(kind) || isDecided(results, property)) continue;
    const fair = fairClasses(compiled, fairness, new FairTerms(configuration.model));
    const formula = formulas.find((one) => one.property === property);
    const ofProperty = demands.filter((demand) => demand.property === property);
    const decision =
      formula === undefined
        ? yield* decideAll(graph, fair, ofProperty)
        : yield* decideFormula(
            graph,
            fair,
            name,
            formula.formula,
            yield* lettersOf(search, graph, formula),
          );
    results.set(property, decisionOf(configuration, search, graph, decision));
  }
}

/** Decides a property by the demands for its processes or pairs. */
function* decideAll(
  graph: Graph,
  fair: Fairness,
  demands: readonly Demand[],
): Generator<void, Verdict, void> {
  let decision: Verdict = { verdict: 'holds' };
  for (const demand of demands) {
    const verdict = decide(graph, fair, demand);
    // No yield before a violation is stored: the time limit may have been reached.
    if (verdict.verdict === 'violated') return verdict;
    if (verdict.verdict !== 'holds') decision = verdict;
    yield;
  }
  return decision;
}

/** Evaluates the predicates of liveness properties on the first states. */
function* evaluateDemands(
  { properties }: Configuration,
  search: Search,
  states: number,
): Generator<void, readonly EvaluatedDemand[], void> {
  const demands = search.compiled.propertyChecker.demands.map(
    (predicate) =>
      new EvaluatedDemand(predicate, operatorOf(properties, predicate.property), states),
  );
  for (let state = 0; state < states; state++) {
    const vector = search.moveTo(state, 2 * states - state);
    for (const demand of demands) demand.evaluate(state, vector);
    if (state % SLICE === 0) yield;
  }
  return demands;
}

/** States evaluated between two checks of the clock: a predicate may be slow. */
const SLICE = 64;

/** A demand whose predicates are evaluated once for each state. */
class EvaluatedDemand implements Demand {
  readonly property: number;
  readonly operator: Demand['operator'];
  isEverRaised = false;
  readonly #predicate: LivenessPredicate;
  readonly #met: Bits;
  readonly #raised: Bits;

  constructor(predicate: LivenessPredicate, operator: Demand['operator'], states: number) {
    this.property = predicate.property;
    this.operator = operator;
    this.#predicate = predicate;
    this.#met = new Bits(states);
    this.#raised = new Bits(states);
  }

  readonly isMet = (state: number): boolean => this.#met.has(state);
  readonly isRaised = (state: number): boolean => this.#raised.has(state);

  evaluate(state: number, vector: Int32Array): void {
    const isMet = this.#predicate.isMet(vector);
    if (isMet) this.#met.add(state);
    // A demand that is met where it is raised is settled: then only `isEverRaised` matters.
    if ((isMet && this.isEverRaised) || !this.#predicate.isRaised(vector)) return;
    this.isEverRaised = true;
    if (!isMet) this.#raised.add(state);
  }
}

function operatorOf(
  properties: Configuration['properties'],
  number: LivenessPredicate['property'],
): Demand['operator'] {
  const kind = properties[number]?.kind;
  if (kind === undefined || !isLiveness(kind) || kind === 'formula')
    throw new Error('only liveness properties demand anything');
  return kind;
}

function decisionOf(
  configuration: Configuration,
  search: Search,
  graph: Graph,
  verdict: Verdict,
): Decision {
  switch (verdict.verdict) {
    case 'holds':
      return { kind: search.stopped === undefined ? 'nothing' : 'undecided' };
    case 'undecided':
      return { kind: 'undecided', ...reasonFor(configuration, search, verdict.isEverRaised) };
    case 'violated':
      return { kind: 'found', path: lassoPathOf(search, graph, verdict.lasso) };
  }
}

/** The reason why bounds leave a property undecided. None if the search ended early: the report states that once. */
function reasonFor(
  { bounds }: Configuration,
  { expander, stopped }: Search,
  isEverRaised: boolean,
): { readonly reason?: string } {
  if (stopped !== undefined) return {};
  const { cuts } = expander;
  const cutting = bounds.filter((_, bound) => (cuts[bound] ?? 0) > 0);
  const names = cutting.map(({ name }) => name).join(' or ');
  const hasGuard = cutting.some(({ measure }) => ['each', 'state'].includes(measure.over));
  const cut = `a run can reach a state in which a bound (${names}) cuts a transition, and its continuation is not known${hasGuard ? GUARD : ''}`;
  return {
    reason: isEverRaised
      ? `before it is settled, ${cut}`
      : `no state within the bounds raises it, and ${cut}`,
  };
}

const GUARD =
  '. A guard in the action (next <= limit && …) in place of the bound makes it decidable: runs then end at the limit';
