import { isLiveness } from '../../../../language/property/property.ts';
import type { Configuration } from '../../../../language/spec/configuration.ts';
import { decide } from '../../../liveness/decide.ts';
import type { Demand } from '../../../liveness/demand.ts';
import { BEYOND, type Graph } from '../../../liveness/graph.ts';
import { FairTerms } from '../../../semantics/fairness-class.ts';
import type { Decision } from '../../engine.ts';
import { isEnoughFor } from '../../limits/is-enough.ts';
import type { SearchOptions } from '../../result.ts';
import type { CompiledModel } from '../compiled-model.ts';
import type { LivenessPredicate } from '../properties/liveness-predicates.ts';
import { formOfWalk } from '../search/path.ts';
import type { Walked } from '../search/random-walk.ts';
import type { Search } from '../search/search.ts';
import type { Successor } from '../steps/steps.ts';
import { fairClasses } from './fair-classes.ts';

/**
 * The function that examines each random walk, and ends the search if that is enough; undefined without liveness properties.
 * @param results receives the path for each violated property
 */
export function examiner(
  configuration: Configuration,
  options: SearchOptions,
  search: Search,
  results: Map<number, Decision>,
): ((walked: Walked) => void) | undefined {
  if (!configuration.properties.some(({ kind }) => isLiveness(kind))) return undefined;
  const isEnough = isEnoughFor(configuration, options);
  return (walked) => {
    if (!examineWalk(configuration, search.compiled, walked, results)) return;
    const found = search.found.map(({ property }) => property);
    if (isEnough([...found, ...results.keys()])) search.end();
  };
}

/**
 * Looks for violations of liveness properties in a random walk: infinite runs that repeat a part of it, or stop in one of its states.
 * @param results receives the path for each violated property; properties that are in it are not examined again
 * @returns whether there are new results
 */
function examineWalk(
  { properties, model }: Configuration,
  compiled: CompiledModel,
  walked: Walked,
  results: Map<number, Decision>,
): boolean {
  const open = compiled.propertyChecker.demands.filter(({ property }) => !results.has(property));
  if (open.length === 0 || walked.states.length === 0) return false;
  const { graph, edges, states } = graphOf(walked);
  const meaning = new FairTerms(model);
  const before = results.size;
  for (const predicate of open) {
    const { kind, fairness = [] } = properties[predicate.property]!;
    if (!isLiveness(kind) || kind === 'formula' || results.has(predicate.property)) continue;
    const fair = fairClasses(compiled, fairness, meaning, new Set(graph.labels));
    const decision = decide(graph, fair, demandOf(predicate, kind, states));
    if (decision.verdict !== 'violated') continue;
    const { source, stem, cycle } = decision.lasso;
    const indexPath = walked.steps.slice(
      0,
      walked.states.findIndex(({ state }) => state === states[source]),
    );
    const steps = [...indexPath, ...[...stem, ...cycle].map((edge) => edges[edge]!)];
    const path = formOfWalk(compiled, { start: walked.states[0]!.state, steps });
    results.set(predicate.property, {
      kind: 'found',
      path: { ...path, loop: indexPath.length + stem.length },
    });
  }
  return results.size > before;
}

/** The graph of the states that a walk has expanded. One more state, the last, stands for all others: nothing is known of it. */
function graphOf({ states: walked }: Walked): {
  readonly graph: Graph;
  readonly edges: readonly Successor[];
  readonly states: readonly Int32Array[];
} {
  const numbers = new Map<string, number>();
  const distinct = walked.filter(({ state }) => {
    const key = state.join();
    return !numbers.has(key) && numbers.set(key, numbers.size);
  });
  const targets: number[] = [];
  const labels: number[] = [];
  const starts: number[] = [];
  const edges: Successor[] = [];
  for (const [number, { successors, cut }] of distinct.entries()) {
    starts.push(targets.length);
    for (const successor of successors) {
      const target = numbers.get(successor.state.join()) ?? distinct.length;
      // Stuttering does not matter for liveness.
      if (target === number) continue;
      edges[targets.push(target) - 1] = successor;
      labels.push(successor.label);
    }
    for (const label of cut) labels[targets.push(BEYOND) - 1] = label;
  }
  starts.push(targets.length, targets.length + 1);
  targets.push(BEYOND);
  labels.push(-1);
  return {
    graph: {
      size: distinct.length + 1,
      roots: Int32Array.of(0),
      starts: Int32Array.from(starts),
      targets: Int32Array.from(targets),
      labels: Int32Array.from(labels),
    },
    edges,
    states: distinct.map(({ state }) => state),
  };
}

/** The demand on the states of a walk. The state that stands for all others meets it, so that no violation leads there. */
function demandOf(
  predicate: LivenessPredicate,
  operator: Demand['operator'],
  states: readonly Int32Array[],
): Demand {
  const met = states.map((state) => predicate.isMet(state));
  const raised = states.map((state) => predicate.isRaised(state));
  return {
    operator,
    isMet: (state) => met[state] ?? true,
    isRaised: (state) => raised[state] ?? false,
    isEverRaised: raised.includes(true),
  };
}
