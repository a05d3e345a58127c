/**
 * ZooKeeper, as far as locks and elections need it: a line of ephemeral sequential nodes, in which each client waits
 * for the one just before. Follows Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free Coordination for
 * Internet-scale Systems" (2010), section 2.4, "Simple locks without herd effect".
 *
 * Channels are FIFO, as in ZooKeeper. A session may expire at any moment, since heartbeats may be late. Its client is not
 * told: a notification could arrive at any later time, so the protocol cannot rely on it.
 *
 * Left out: connections that break and are restored. Progress depends on how a client recovers from those, and
 * `zookeeper-lock.ts` adds the hard case, a `create` without a reply. Simplified:
 * - One server stands for all. An answer from a server that lags behind is modelled as a slow message.
 * - A client has one session and one node, and watches one node at a time. A client that returns is another client.
 * - The paper's `exists(node, watch)` is `watch`, and is answered only if there is no such node.
 */
import { Map, Set } from 'immutable';
import { type ProcessId, rulebook, vocabulary } from '../checker/index.ts';

/** The messages between clients and ZooKeeper. Nodes are identified by their numbers. */
export type ZooKeeperMessage =
  | { readonly kind: 'create' | 'getChildren' }
  | { readonly kind: 'watch' | 'created' | 'deleted' | 'noNode'; readonly node: number }
  | { readonly kind: 'children'; readonly nodes: Set<number> };

export interface ZooKeeper {
  /** The owner of each node. */
  readonly nodes: Map<number, ProcessId>;
  /** The number of the last node that was created. */
  readonly last: number;
  /** For each client the node that it watches. */
  readonly watches: Map<ProcessId, number>;
  /** The clients whose sessions have expired. */
  readonly expired: Set<ProcessId>;
}

/** The rules of the line, by sections 2.1 and 2.4 of the paper. */
export const lineRules = rulebook({
  /** Sequential: a new node has a higher number than all earlier nodes, including deleted ones. */
  nextNumber: (last: number, _nodes: Map<number, ProcessId>) => last + 1,

  /** Ephemeral: ZooKeeper deletes a node when the session of its owner ends. */
  outlives: (owner: ProcessId, ended: ProcessId) => owner !== ended,

  /** ZooKeeper ignores the requests of a client whose session has expired. */
  maySpeak: (client: ProcessId, expired: Set<ProcessId>) => !expired.has(client),

  /** The client with the lowest node is first in line. */
  isFirst: (own: number, nodes: Set<number>) => own === nodes.min(),

  /** Each other client watches the node just before its own, so that a deletion notifies only one client. */
  watched: (own: number, nodes: Set<number>) => nodes.filter((node) => node < own).max() ?? own,

  /** If that node was deleted before the client could watch it, no notification will come. So the client reads the line again. */
  looksAgain: () => true,
});

const { role, step, send } = vocabulary<ZooKeeperMessage, 'zookeeper'>();

/** Deletes nodes, and notifies the clients that watch them. A watch fires once. */
function without(zookeeper: ZooKeeper, isDeleted: (owner: ProcessId, node: number) => boolean) {
  const nodes = zookeeper.nodes.filterNot(isDeleted);
  const [watches, fired] = zookeeper.watches.partition((node) => !nodes.has(node));
  return step<ZooKeeper>(
    { ...zookeeper, nodes, watches },
    [...fired].map(([client, node]) => send(client, { kind: 'deleted', node })),
  );
}

/** Creates a node at the end of the line. */
export function withNodeOf(zookeeper: ZooKeeper, owner: ProcessId): ZooKeeper {
  const node = lineRules.nextNumber(zookeeper.last, zookeeper.nodes);
  return { ...zookeeper, nodes: zookeeper.nodes.set(node, owner), last: node };
}

export const zookeeper = role<ZooKeeper>({
  initial: () => ({ nodes: Map(), last: 0, watches: Map(), expired: Set() }),
  actions: {
    expire: (zookeeper) =>
      [...zookeeper.nodes.values()].map((client) => {
        const expired = zookeeper.expired.add(client);
        const watches = zookeeper.watches.delete(client);
        return without(
          { ...zookeeper, expired, watches },
          (owner) => !lineRules.outlives(owner, client),
        );
      }),
  },
  on: {
    create(zookeeper, { from }) {
      const next = withNodeOf(zookeeper, from);
      return step(next, send(from, { kind: 'created', node: next.last }));
    },
    getChildren: (zookeeper, { from }) =>
      lineRules.maySpeak(from, zookeeper.expired) &&
      step(zookeeper, send(from, { kind: 'children', nodes: zookeeper.nodes.keySeq().toSet() })),
    watch(zookeeper, { from, node }) {
      if (!lineRules.maySpeak(from, zookeeper.expired)) return false;
      return zookeeper.nodes.has(node)
        ? step({ ...zookeeper, watches: zookeeper.watches.set(from, node) })
        : step(zookeeper, send(from, { kind: 'noNode', node }));
    },
  },
});

/** The handler for clients that leave the line themselves. */
export const deleteNode = (
  zookeeper: ZooKeeper,
  { from, node }: { readonly from: ProcessId; readonly node: number },
) => lineRules.maySpeak(from, zookeeper.expired) && without(zookeeper, (_, one) => one === node);

interface Answer {
  readonly from: ProcessId;
}

/** The handlers of a client that has requested a node and waits until it is `first` in line. */
export const waitingInLine = <Client extends { readonly node: number | null }>(
  first: (client: Client, node: number) => Client,
) => {
  const look = (client: Client, { from }: Answer) =>
    step(client, send(from, { kind: 'getChildren' }));
  return {
    created: (client: Client, { from, node }: Answer & { readonly node: number }) =>
      look({ ...client, node }, { from }),
    children(client: Client, { from, nodes }: Answer & { readonly nodes: Set<number> }) {
      if (client.node === null) return false;
      if (lineRules.isFirst(client.node, nodes)) return step(first(client, client.node));
      const node = lineRules.watched(client.node, nodes);
      return step(client, send(from, { kind: 'watch', node }));
    },
    noNode: (client: Client, answer: Answer) => lineRules.looksAgain() && look(client, answer),
    deleted: look,
  };
};
