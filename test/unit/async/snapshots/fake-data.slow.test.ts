import { expect, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { explore, outcomesOf } from './outcomes.ts';

interface Store {
  count(): Promise<number>;
  add(): Promise<unknown>;
}

async function book(store: Store) {
  if ((await store.count()) === 0) await store.add();
  return store.count();
}

class Indexed {
  list = [{ count: 0 }];
  byId = new Map([['a', this.list[0]!]]);
  async count() {
    return this.list[0]!.count;
  }
  async add() {
    this.byId.get('a')!.count++;
  }
}

class Arrows {
  rows = new Set<object>();
  count = async () => this.rows.size;
  add = async () => void this.rows.add({ by: 'ann' });
}

class RandomKeys {
  rows: Record<string, boolean> = {};
  async count() {
    return Object.keys(this.rows).length;
  }
  async add() {
    this.rows[`#${crypto.randomUUID()}`] = true;
  }
}

class PrivateHelpers {
  readonly #step = 1;
  total = 0;
  #next() {
    return this.total + this.#step;
  }
  async count() {
    return this.total;
  }
  async add() {
    this.total = this.#next();
  }
}

function exposedClosure() {
  const rows: number[] = [];
  return { rows, count: async () => rows.length, add: vi.fn(async () => rows.push(1)) };
}

test.each<[string, Store]>([
  ['a list and an index of the same rows', new Indexed()],
  ['arrow functions and a Set of equal objects', new Arrows()],
  ['random keys', new RandomKeys()],
  ['private constants and methods', new PrivateHelpers()],
  ['a closure whose data is also a field', exposedClosure()],
])('a double booking is found in a fake with %s', async (_, store) => {
  expect(await outcomesOf(store, book, book)).toEqual(['1 1', '1 2', '2 1', '2 2']);
  expect(await store.count()).toBe(0);
});

test('the order of keys is part of the state', async () => {
  class Queue {
    waiting: Record<string, boolean> = {};
    async join(name: string) {
      this.waiting[name] = true;
    }
    async all() {
      return this.waiting;
    }
  }
  const join = (name: string) => (queue: Queue) => queue.join(name).then(() => '-');
  const list = async (queue: Queue) => Object.keys(await queue.all()).join('');
  const outcomes = await outcomesOf(new Queue(), join('a'), join('b'), list);
  expect(outcomes).toEqual(['- - ', '- - a', '- - ab', '- - b', '- - ba']);
});

test('classes with one name stay apart, and a task may declare its own', async () => {
  const rowClass = (value: number) =>
    class Row {
      value() {
        return value;
      }
    };
  const classes = [rowClass(1), rowClass(2)];
  const fake = { row: async (at: number) => new classes[at]!(), echo: async (one: object) => one };
  const outcomes = await outcomesOf(fake, async (db) => {
    class Local {}
    const isLocal = (await db.echo(new Local())) instanceof Local;
    return [(await db.row(0)).value(), (await db.row(1)).value(), isLocal].join();
  });
  expect(outcomes).toEqual(['1,2,true']);
});

test('a Map can be a fake, and an async generator a method', async () => {
  const claim = async (cache: Map<string, number>) =>
    (await cache.has('x')) ? 'taken' : (await cache.set('x', 1)).size;
  expect(await outcomesOf(new Map(), claim, claim)).toEqual(['1 1', '1 taken', 'taken 1']);
  class Rows {
    rows = ['a', 'b'];
    async *all() {
      yield* this.rows;
    }
    async *drain() {
      yield this.rows.pop();
    }
  }
  const join = (method: 'all' | 'drain') => async (db: Rows) => {
    let text = '';
    for await (const row of db[method]()) text += row;
    return text;
  };
  expect(await outcomesOf(new Rows(), join('all'))).toEqual(['ab']);
  await expect(outcomesOf(new Rows(), join('drain'))).rejects.toThrow(/db.drain is a generator/);
});

test('state in a closure is rejected, even if writing it twice changes nothing', async () => {
  const values = new Map<string, number>();
  const inMap = { count: async () => values.size, add: async () => void values.set('a', 1) };
  await expect(outcomesOf(inMap, book)).rejects.toThrow(/db.add changes the variable values/);
  class Private {
    #inner = new Repository([]);
    count = async () => this.#inner.count();
    add = async () => this.#inner.add();
  }
  await expect(outcomesOf(new Private(), book)).rejects.toThrow(/the private field #inner/);
  let total = 0;
  const inVariable = {
    count: async () => total,
    async add() {
      total = 1;
    },
  };
  await expect(outcomesOf(inVariable, book)).rejects.toThrow(/db.add changes the variable total/);
});

test('a constant object that is compared by identity is rejected', async () => {
  const states = { idle: {}, busy: {} };
  class Worker {
    state = {};
    async start() {
      this.state = states.busy;
    }
    async isBusy() {
      return this.state === states.busy;
    }
  }
  await expect(outcomesOf(new Worker(), (db) => db.start())).rejects.toThrow(
    /db stores an object from the variable states and compares it by identity/,
  );
});

test('a record that would save itself to a copy is rejected', async () => {
  class Item {
    table: { sold: number };
    constructor(table: { sold: number }) {
      this.table = table;
    }
    async save() {
      this.table.sold++;
    }
  }
  class Items {
    table = { sold: 0 };
    async find() {
      return new Item(this.table);
    }
  }
  await expect(outcomesOf(new Items(), async (db) => (await db.find()).save())).rejects.toThrow(
    /the result of db.find is an instance of Item, whose methods would change a copy/,
  );
});

class Repository {
  rows: number[];
  constructor(rows: number[]) {
    this.rows = rows;
  }
  async count() {
    return this.rows.length;
  }
  async add() {
    this.rows.push(1);
  }
}

const anything = { about: 'fakes', properties: [invariant('anything', () => true)] };

test('two fakes may share an object, but not change it', async () => {
  const rows: number[] = [];
  const world = { a: new Repository(rows), b: new Repository(rows) };
  const checkCall = (method: keyof Store) =>
    check(
      spec(
        inEveryOrder({ name: 'shared', world, tasks: { run: ({ a }) => a[method]() } }),
        anything,
      ),
    );
  expect((await checkCall('count')).outcome).toBe('holds');
  await expect(checkCall('add')).rejects.toThrow(/a.add changes an object that the fake b also/);
});

test('a task that bypasses its client is rejected', async () => {
  const original = new Repository([]);
  await expect(outcomesOf(original, () => original.add())).rejects.toThrow(
    /db was changed through a variable/,
  );
});

const codesOf = ({ diagnostics = [] }: { diagnostics?: readonly { code: string }[] }) =>
  diagnostics.map(({ code }) => code);

test('a task that only reads the original fake is reported', async () => {
  const service = { db: new Repository([]) };
  const world = { db: service.db };
  const model = inEveryOrder({ name: 'bypass', world, tasks: { run: () => service.db.count() } });
  expect(codesOf(await check(spec(model, anything)))).toContain('task-bypasses-client');
});

test('a constructor reads the virtual clock, and other dates from the real one are reported', async () => {
  class Coupon {
    endsAt = new Date(Date.now() + 86_400_001);
    async read() {
      return this.endsAt;
    }
  }
  const remaining = async (db: Coupon) => Number(await db.read()) - Date.now();
  const constructed = await explore(new Coupon(), remaining);
  expect(constructed.outcomes).toEqual(['86400001']);
  expect(codesOf(constructed)).not.toContain('initial-data-in-real-time');
  const seeded = Object.assign(new Coupon(), { endsAt: new Date(Date.now() + 1e9) });
  expect(codesOf(await explore(seeded, remaining))).toContain('initial-data-in-real-time');
});
