// Three nodes of a real Raft. Each answered write must reach all of them, and it does.
import { setTimeout as sleep } from 'node:timers/promises';
import AntiEtcd from 'antietcd';
import { atEnd, inEveryOrder, spec } from 'holds';

const cluster = {
  a: 'http://a.invalid:2379',
  b: 'http://b.invalid:2379',
  c: 'http://c.invalid:2379',
};

async function start(id: string) {
  const db = new AntiEtcd({ node_id: id, cluster_key: 'test', cluster, use_base64: false });
  await db.start();
  const view = {
    get keys() {
      return Object.keys(db.etctree.dump().state.children ?? {}).sort();
    },
  };
  return { db, view };
}

const etcd = inEveryOrder({
  name: 'antietcd',
  network: { settle: 15_000 },
  tasks: {
    async a() {
      const { db, view } = await start('a');
      const answered: string[] = [];
      const put = async () => {
        for (const key of ['x', 'y', 'z']) {
          await db.put({ key, value: '1' }).then(
            () => answered.push(key),
            () => {},
          );
          await sleep(500);
        }
      };
      return Object.assign(view, { answered, put });
    },
    b: async () => (await start('b')).view,
    c: async () => (await start('c')).view,
  },
});

export const antietcd = spec(etcd, {
  about: 'three antietcd nodes',
  faults: { disconnect: 1 },
  properties: [
    atEnd('an answered write is everywhere', ({ a, b, c }) =>
      [a, b, c].every(({ keys = [] }) => a.answered?.every((key) => keys.includes(key))),
    ),
    atEnd('the nodes agree', ({ a, b, c }) =>
      [b, c].every(({ keys }) => `${keys}` === `${a.keys}`),
    ),
  ],
});
