/** A task throws if another deletes the row that it has just seen. */

import { inEveryOrder, invariant, type Spec, spec } from '../../../../../checker/index.ts';

class Table {
  rows = new Map([['a', { n: 1 }]]);
  async has(key: string) {
    return this.rows.has(key);
  }
  async get(key: string) {
    return this.rows.get(key);
  }
  async delete(key: string) {
    this.rows.delete(key);
  }
}

const model = inEveryOrder({
  name: 'deleted-row',
  world: { db: new Table() },
  tasks: {
    async reader({ db }) {
      if (!(await db.has('a'))) return 0;
      const [row] = await Promise.all([db.get('a'), db.has('b')]);
      await new Promise((resolve) => setTimeout(resolve, 10));
      return row!.n;
    },
    cleaner: ({ db }) => db.delete('a'),
  },
});

export const deletedRowSpec: Spec = spec(model, {
  about: 'a row that is deleted between two reads',
  properties: [invariant('no row is added', ({ db }) => db.rows.size < 2)],
});
