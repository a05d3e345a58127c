// State machines over a Set of edges that never form a cycle. Their functions follow the edges, and would not end on all edges that the
// engine knows, which do form cycles.
import { Map, Range, Set } from 'immutable';
import { behaviour, type Spec, spec, system, value } from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import type { Action } from '../../../../checker/language/model/system.ts';
import { safetyProperties, type TinyModel } from '../properties.ts';
import { asActions, type RandomSource, times } from '../random-source.ts';

type Edge = { readonly from: number; readonly to: number };
type State = { readonly edges: Set<Edge>; readonly n: number };
type Subject = SystemSubject<State>;
type Reaches = (edges: Set<Edge>, from: number, to: number) => boolean;
type Step = (self: Step, from: number) => boolean;

const NODES = 3;

const byName: Reaches = (edges, from, to) =>
  from === to || edges.some((edge) => edge.from === from && byName(edges, edge.to, to));

const throughHelper: Reaches = (edges, from, to) => from === to || leaves(edges, from, to);
const leaves: Reaches = (edges, from, to) =>
  !edges.every((edge) => edge.from !== from || !throughHelper(edges, edge.to, to));

const byLocalFunction: Reaches = (edges, from, to) => {
  const visit = (at: number): boolean =>
    at === to || edges.count((edge) => edge.from === at && visit(edge.to)) > 0;
  return visit(from);
};

/** No name shows this recursion. */
const bySelfApplication: Reaches = (edges, from, to) => {
  const step: Step = (self, at) =>
    at === to || edges.some((edge) => edge.from === at && self(self, edge.to));
  return step(step, from);
};

const byLoop: Reaches = (edges, from, to) => {
  let reached = Set([from]);
  while (!reached.isEmpty() && !reached.has(to)) {
    const sources = reached;
    reached = edges.filter((edge) => sources.has(edge.from)).map((edge) => edge.to);
  }
  return reached.has(to);
};

const byNestedCallbacks: Reaches = (edges, from, to) =>
  from === to ||
  edges.some(
    (first) =>
      first.from === from &&
      edges.some(
        (last) =>
          last.to === to &&
          edges.some((one) => one.from === last.from && one.to === last.to) &&
          (first.to === to || first.to === last.from),
      ),
  );

const depthIn = (parents: Map<number, number>, node: number): number => {
  const parent = parents.get(node);
  return parent === undefined ? 0 : 1 + depthIn(parents, parent);
};

const reachesOf = ({ pick }: RandomSource): Reaches =>
  pick(byName, throughHelper, byLocalFunction, bySelfApplication, byLoop, byNestedCallbacks);

function atomOf(random: RandomSource): (state: State) => boolean {
  const [reaches, from, to, n] = [
    reachesOf(random),
    random.below(NODES),
    random.below(NODES),
    random.below(2),
  ];
  return random.pick<(state: State) => boolean>(
    ({ edges }) => reaches(edges, from, to),
    ({ edges }) => edges.some((edge) => edge.from === from && reaches(edges, edge.to, to)),
    ({ edges }) => {
      const parents = Map(edges.toArray().map((edge) => [edge.from, edge.to] as const));
      return edges.some((edge) => depthIn(parents.set(edge.from, edge.to), edge.from) > n + 1);
    },
    ({ edges }) =>
      edges.some(
        (edge) => Range(0, Infinity).find((at) => at >= edge.to && edges.has(edge)) === to,
      ),
    (state) => state.n === n,
  );
}

/** Each node has at most one edge. */
function linkOf(random: RandomSource, from: number, to: number): Action<State> {
  const reaches = reachesOf(random);
  return ({ edges }) =>
    !edges.some((edge) => edge.from === from) &&
    !reaches(edges, to, from) && { edges: edges.add(value({ from, to })) };
}

function actionOf(random: RandomSource): Action<State> {
  const [guard, node] = [atomOf(random), random.below(NODES)];
  return random.pick<Action<State>>(
    (state) => guard(state) && { n: 1 - state.n },
    (state) => guard(state) && { edges: state.edges.filter((edge) => edge.to !== node) },
  );
}

export function recursion(random: RandomSource): Spec {
  const links = times(NODES, (from) =>
    times(NODES - 1, (distance) => linkOf(random, from, (from + distance + 1) % NODES)),
  );
  const actions = asActions([...links.flat(), ...times(2, () => actionOf(random))]);
  const model = system({
    name: 'recursion',
    define: () => behaviour<State>({ edges: Set(), n: 0 }, actions),
  });
  const atom = () => atomOf(random);
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom: atom,
    specWith: (properties) =>
      spec<Subject, unknown, string>(model, { about: 'paths in a forest', properties }),
  };
  return tiny.specWith(safetyProperties(random, tiny, 4));
}
