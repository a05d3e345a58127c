// Without Holds: a follower hears nothing while the first command is committed. With its empty log it wins an election, and commits another.
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { startNode } from './liferaft-node.mjs';
import { listen } from './loopback.mjs';

const ids = ['a', 'b', 'c'];
const servers = new Map(ids.map((id) => [id, createServer()]));
const ports = new Map();
for (const [id, server] of servers) ports.set(id, await listen(server));
const links = new Map();
const nodes = [...servers].map(([id, server]) => {
  /** @param {string} peer */
  const dial = (peer) => {
    const socket = connect(ports.get(peer), '127.0.0.1');
    links.set(`${id} to ${peer}`, socket);
    return socket;
  };
  return { id, ...startNode(id, ids, { server, dial, heartbeat: 500 }) };
});

/** @template T @param {() => T | undefined} find @returns {Promise<T>} */
async function until(find) {
  for (;;) {
    const found = find();
    if (found) return found;
    await sleep(50);
  }
}

await sleep(5000);
const leader = await until(() => nodes.find((node) => node.isLeader()));
const deaf = await until(() => nodes.find((node) => node !== leader));
links.get(`${leader.id} to ${deaf.id}`).cork();
await leader.raft.command('first');
await until(deaf.isLeader);
await deaf.raft.command('second');
await until(() => deaf.applied.length > 0);
console.log(`The old leader applied ${leader.applied[0]}, and the new one ${deaf.applied[0]}.`);
process.exit();
