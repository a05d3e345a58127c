/** Beside a spec that it only re-exports, this file has specs that need a network and a module of Node.js. */

import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import { inEveryOrder, invariant, type Spec, spec } from '../../../../../checker/index.ts';

export { portable } from './shops.ts';

const ping = inEveryOrder({
  name: 'ping',
  network: true,
  tasks: {
    server() {
      createServer((_, response) => response.end('ok')).listen(80);
      return {};
    },
    client: () => ({ ask: () => fetch('http://server.invalid/').then(({ ok }) => ok) }),
  },
});

export const pingSpec: Spec = spec(ping, {
  about: 'a request over the in-memory network',
  properties: [invariant('nothing goes wrong', () => true)],
});

class Table {
  rows: string[] = [];
  async add(row: string) {
    this.rows.push(row);
  }
}

const hash = inEveryOrder({
  name: 'hash',
  world: { table: new Table() },
  tasks: { writer: ({ table }) => table.add(createHash('sha1').update('row').digest('hex')) },
});

export const hashSpec: Spec = spec(hash, {
  about: 'a row with a digest',
  properties: [invariant('the table is empty', ({ table }) => table.rows.length === 0)],
});
