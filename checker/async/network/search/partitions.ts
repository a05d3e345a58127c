/** The ways in which a partition divides the nodes, and the steps in which it begins and heals. */

import { isAmong, type NamesOrAll } from '../../../language/spec/faults.ts';
import { joinNames } from '../../../language/values/format.ts';
import { type Sides, separates } from '../sockets/reachability.ts';
import type { End } from '../sockets/tcp.ts';
import type { Context } from './context.ts';
import type { Step } from './step.ts';

/** @param end if given, only the partitions that hold its next segment up. Any other equals a later one. */
export function partitionSteps(context: Context, end?: End): readonly Step[] {
  const { execution, journal, network, search } = context;
  if (!execution.hasBudget('partition') || network.reachability.isPartitioned) return [];
  const nodes = execution.tasks.map(({ name }) => name).sort();
  return partitionsOf(nodes, nodes.filter(network.hasListened), search.settings.partitioning)
    .filter((sides) => !end || separates(sides, end.node, end.peer.node))
    .map((sides) => ({
      tag: `partition:${nameOf(sides)}`,
      budget: 'partition',
      take: () => {
        journal.noteFault({ kind: 'partition', away: sides[0], links: 'both' });
        journal.noteRemark(describe(sides, nodes));
        network.reachability.divide(sides);
      },
    }));
}

export function healStep({ journal, network }: Context): Step {
  const take = () => {
    journal.noteFault({ kind: 'heal' });
    network.reachability.divide(undefined);
  };
  return { tag: 'heal', take };
}

/**
 * The servers divide into two groups, and the other nodes reach both. Or one node loses all others, or two servers lose each other.
 * @param partitioning one side has only these nodes. A server that is not among them may also count as a client.
 */
export function partitionsOf(
  nodes: readonly string[],
  servers: readonly string[],
  partitioning: NamesOrAll,
): readonly Sides[] {
  const isExposed = (node: string) => isAmong(node, partitioning);
  const all = [
    ...divisionsOf(servers),
    ...divisionsOf(servers.filter(isExposed)),
    ...nodes.map((node) => sidesOf([node], nodes)),
    ...servers.flatMap((one) => servers.map((other) => sidesOf([one], [other]))),
  ].filter(([away, rest]) => rest.length > 0 && away.every(isExposed));
  const keys = all.map((sides) => nameOf(sides.toSorted()));
  return all.filter((sides, index) => keys.indexOf(nameOf(sides.toSorted())) === index);
}

/** Each group that some nodes can form, against the rest of them. Smaller groups come first. */
function divisionsOf(nodes: readonly string[]): readonly Sides[] {
  let groups: readonly (readonly string[])[] = [[]];
  for (const node of nodes) groups = [...groups, ...groups.map((group) => [...group, node])];
  return groups
    .slice(1)
    .sort((a, b) => a.length - b.length)
    .map((away) => sidesOf(away, nodes));
}

const sidesOf = (away: readonly string[], nodes: readonly string[]): Sides => [
  away,
  nodes.filter((node) => !away.includes(node)),
];

const nameOf = (sides: readonly (readonly string[])[]): string =>
  sides.map((side) => side.join('+')).join('/');

/** Follows "a is cut off" in a trace. */
function describe([away, rest]: Sides, nodes: readonly string[]): string {
  const list = (names: readonly string[]) => joinNames(names, 'conjunction', Infinity);
  const others = nodes.filter((node) => !away.includes(node) && !rest.includes(node));
  const loss = `${away.length > 1 ? 'they' : 'it'} cannot reach ${list(rest)}`;
  if (others.length === 0) return loss;
  return `${loss}, but ${list(others)} still ${others.length > 1 ? 'reach' : 'reaches'} both sides`;
}
