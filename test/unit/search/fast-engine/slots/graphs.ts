// Ordinary models whose functions end only on the members that a state really has.
import { Map, Range, Repeat, Set } from 'immutable';
import {
  behaviour,
  forEach,
  invariant,
  reachable,
  type Spec,
  spec,
  system,
  value,
} from '../../../../../checker/index.ts';

type Edge = { readonly from: number; readonly to: number };
type Graph = { readonly edges: Set<Edge> };

/** Tasks that wait for at most one other, and never in a cycle. With n tasks, there are (n + 1)^(n - 1) such forests. */
function forest(size: number, reaches: (graph: Graph, from: number, to: number) => boolean): Spec {
  const tasks = Range(0, size).toArray();
  const waits = ({ edges }: Graph, task: number) => edges.some(({ from }) => from === task);
  const model = system({
    name: 'forest',
    define: () =>
      behaviour<Graph>(
        { edges: Set() },
        {
          wait: forEach(tasks, (graph, from) =>
            tasks
              .filter((to) => !waits(graph, from) && !reaches(graph, to, from))
              .map((to) => ({ edges: graph.edges.add(value({ from, to })) })),
          ),
          release: forEach(
            tasks,
            (graph, task) =>
              !waits(graph, task) && { edges: graph.edges.filter(({ to }) => to !== task) },
          ),
        },
      ),
  });
  return spec(model, {
    about: 'a task waits only if that closes no cycle',
    properties: [
      invariant('no edge lies on a cycle', (graph) =>
        graph.edges.every(({ from, to }) => !reaches(graph, to, from)),
      ),
      reachable('all but one wait', ({ edges }) => edges.size === size - 1),
    ],
  });
}

const followsEdges = (graph: Graph, from: number, to: number): boolean =>
  from === to || graph.edges.some((edge) => edge.from === from && followsEdges(graph, edge.to, to));

export const waitForGraph = (size: number): Spec => forest(size, followsEdges);

export const parentLinks = (size: number): Spec =>
  forest(size, ({ edges }, from, to) => {
    let node: number | undefined = from;
    while (node !== undefined && node !== to) node = edges.find((edge) => edge.from === node)?.to;
    return node === to;
  });

/** Only the real edges lead out of the sequences. */
export const endlessSequences = (size: number): Spec =>
  forest(size, ({ edges }, from, to) => {
    const after = (node: number | undefined) =>
      edges.find(
        (edge) =>
          edge.from === node &&
          Range(0, Infinity).find(() => edges.has(edge)) === 0 &&
          Repeat(true).findIndex(() => edges.has(edge)) === 0,
      )?.to;
    const path = Range(1, size).reduce(
      (nodes: readonly (number | undefined)[]) => [...nodes, after(nodes.at(-1))],
      [from],
    );
    return path.includes(to);
  });

type Partition = { readonly parents: Map<number, number>; readonly unions: Set<Edge> };

const rootOf = (parents: Partition['parents'], node: number): number =>
  parents.has(node) ? rootOf(parents, parents.get(node, node)) : node;

/** On a cycle, this makes 2^fuel calls, none of which touches a Set. */
const routesFrom = (parents: Partition['parents'], node: number, fuel = 60): number =>
  parents.has(node) && fuel > 0
    ? routesFrom(parents, parents.get(node, node), fuel - 1) +
      routesFrom(parents, parents.get(node, node), fuel - 1)
    : 1;

/** A union that the state lacks may close a cycle in the Map. @param isViolated whether to claim that no path has two links */
export function unionFind(size: number, isViolated = false): Spec {
  const nodes = Range(0, size).toArray();
  const model = system({
    name: 'union-find',
    define: () =>
      behaviour<Partition>(
        { parents: Map(), unions: Set() },
        {
          unite: forEach(nodes, ({ parents, unions }, from) =>
            nodes
              .filter((to) => !parents.has(from) && rootOf(parents, to) !== from)
              .map((to) => ({
                parents: parents.set(from, to),
                unions: unions.add(value({ from, to })),
              })),
          ),
        },
      ),
  });
  const most = isViolated ? 2 : 2 ** size;
  return spec(model, {
    about: 'disjoint sets',
    properties: [
      invariant('united nodes have one root', ({ parents, unions }) =>
        unions.every(({ from, to }) => rootOf(parents.set(from, to), from) === rootOf(parents, to)),
      ),
      invariant('paths are short', ({ parents, unions }) =>
        unions.every(({ from, to }) => routesFrom(parents.set(from, to), from) <= most),
      ),
    ],
  });
}
