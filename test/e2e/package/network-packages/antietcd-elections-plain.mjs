// Without Holds, and with the default options: after one follower of three is killed, the other two keep holding elections.
import { fork } from 'node:child_process';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import AntiEtcd from 'antietcd';
import { listen } from './loopback.mjs';

/** @param {string} id @param {Record<string, string>} cluster */
async function runNode(id, cluster) {
  const { hostname: ip, port } = new URL(`${cluster[id]}`);
  const db = new AntiEtcd({ node_id: id, ip, port: Number(port), cluster, cluster_key: 'test' });
  await db.start();
  process.on('disconnect', () => process.exit());
  setInterval(() => {
    const { state, term } = db.cluster.raft;
    if (state === 'leader') process.send?.(term);
  }, 50);
}

async function freeAddress() {
  const server = createServer();
  const port = await listen(server);
  server.close();
  return `http://127.0.0.1:${port}`;
}

async function runCluster() {
  const cluster = { a: await freeAddress(), b: await freeAddress(), c: await freeAddress() };
  let [leader, term] = ['', 0];
  const nodes = Object.keys(cluster).map((id) => {
    const args = [id, JSON.stringify(cluster)];
    const child = fork(fileURLToPath(import.meta.url), args, { stdio: 'ignore' });
    child.on('message', (message) => {
      [leader, term] = [id, Number(message)];
    });
    return { id, child };
  });
  /** @param {number} duration */
  const electionsIn = async (duration) => {
    const before = term;
    await sleep(duration);
    return term - before;
  };
  await sleep(20_000);
  console.log(`With three nodes: ${await electionsIn(20_000)} elections in 20 s`);
  nodes.find(({ id }) => id !== leader)?.child.kill('SIGKILL');
  console.log(`With two nodes: ${await electionsIn(45_000)} elections in 45 s`);
  process.exit();
}

const [id, cluster = '{}'] = process.argv.slice(2);
await (id ? runNode(id, JSON.parse(cluster)) : runCluster());
