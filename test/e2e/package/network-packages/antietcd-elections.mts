// With one of three antietcd nodes down, the other two should settle on a leader.
import AntiEtcd from 'antietcd';
import { inEveryOrder, invariant, spec } from 'holds';

const cluster = {
  a: 'http://a.invalid:2379',
  b: 'http://b.invalid:2379',
  c: 'http://c.invalid:2379',
};

const timers = { heartbeat_timeout: 4000, election_timeout: 12_000, reconnect_interval: 4000 };

const node = (id: string) => async () => {
  const db = new AntiEtcd({ node_id: id, cluster_key: 'test', cluster, ...timers });
  await db.start();
  return {
    idle() {},
    get term() {
      return db.cluster.raft.term;
    },
  };
};

const etcd = inEveryOrder({
  name: 'antietcd-elections',
  network: { settle: 200_000 },
  tasks: { a: node('a'), b: node('b'), c: node('c') },
});

export const antietcd = spec(etcd, {
  about: 'three antietcd nodes, of which one crashes',
  faults: { crash: 1 },
  properties: [
    invariant('one crash causes few elections', ({ a, b, c }) =>
      [a, b, c].every(({ term = 0 }) => term < 12),
    ),
  ],
});
