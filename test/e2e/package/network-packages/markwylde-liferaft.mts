// Three nodes of @markwylde/liferaft must apply the same first command.
import { connect, createServer } from 'node:net';
import { inEveryOrder, invariant, spec } from 'holds';
import { startNode } from './liferaft-node.mjs';

const node = (id: string) => () => {
  const { raft, applied, isLeader } = startNode(id, ['a', 'b', 'c'], {
    server: createServer().listen(7000),
    dial: (peer) => connect(7000, `${peer}.invalid`),
    heartbeat: 4000,
  });
  return {
    applied,
    async propose() {
      if (isLeader()) await raft.command(id);
    },
    get term() {
      return raft.term;
    },
    get leads() {
      return isLeader();
    },
  };
};

const cluster = inEveryOrder({
  name: 'markwylde-liferaft',
  network: true,
  tasks: { a: node('a'), b: node('b'), c: node('c') },
});

export const liferaft = spec(cluster, {
  about: 'three nodes of @markwylde/liferaft',
  properties: [
    invariant(
      'the nodes apply the same first command',
      ({ a, b, c }) =>
        new Set([a, b, c].flatMap(({ applied = [] }) => applied.slice(0, 1))).size < 2,
    ),
  ],
});
