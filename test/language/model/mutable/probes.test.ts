import { EventEmitter } from 'node:events';
import { List } from 'immutable';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { type Data, each, invariant, type ProcessId, spec } from '../../../../checker/index.ts';
import {
  type Context,
  mutableRole,
  type Probed,
  protocol,
  type Setting,
  send,
  verdictOn,
} from './probe.ts';

// Small roles that try to mislead the copying of objects.

function probe<Live extends object>(
  name: string,
  expected: string | RegExp,
  role: Probed<Live>,
  setting?: Setting,
): void {
  test(name, async () => expect(await verdictOn(role, setting)).toMatch(expected));
}

const VIOLATED = /^violated$/;
const LOST = 'role p has state that a copy of its object loses';
const ORDER = /^rejected: .*different results.*remove unordered/s;

describe('order', () => {
  const adding = (...all: string[]) =>
    Object.fromEntries(all.map((one) => [one, (s: { set: Set<unknown> }) => s.set.add(one)]));
  const sets =
    (...members: unknown[]) =>
    () => ({ set: new Set(members), bad: false });
  const four = { initial: sets(), actions: adding('a', 'b', 'c', 'd') };
  probe('is dropped on request', 'holds in 16 states', { ...four, unordered: true });
  probe('is kept by default', 'holds in 65 states', four);

  type Sets = { set: Set<unknown>; bad: boolean };
  const seeing = (order: string) => (s: Sets) => {
    s.bad = [...s.set].join().endsWith(order);
  };
  const evicting = { initial: sets(), actions: { ...adding('a', 'b'), look: seeing('b,a') } };
  probe('of a Set, used though unordered', ORDER, { ...evicting, unordered: true });
  probe('of a Set, used', VIOLATED, evicting);
  probe('of a large Set', VIOLATED, {
    ...evicting,
    unordered: true,
    initial: sets(1, 2, 3, 4, 5, 6, 7, 8, 9),
  });
  probe('of a shrinking Set', /^(rejected|violated)/, {
    unordered: true,
    initial: sets(9, 8, 7, 6, 5, 4, 3, 2, 1),
    actions: { drop: (s) => s.set.delete(5), look: seeing('6,4,3,2,1') },
  });
  probe('of a Map, used though unordered', ORDER, {
    unordered: true,
    initial: () => ({ map: new Map<string, number>(), bad: false }),
    actions: {
      a: (s) => s.map.set('a', 1),
      b: (s) => s.map.set('b', 1),
      look(s) {
        s.bad = [...s.map.keys()].join() === 'b,a';
      },
    },
  });
  const fields: Probed<{ all: object; bad: boolean }> = {
    initial: () => ({ all: {}, bad: false }),
    actions: {
      a: (s) => Object.assign(s.all, { a: 1 }),
      b: (s) => Object.assign(s.all, { b: 1 }),
      look(s) {
        s.bad = Object.keys(s.all).join() === 'b,a';
      },
    },
  };
  probe('of fields, used though unordered', ORDER, { ...fields, unordered: true });
  probe('of fields, used', VIOLATED, fields);
});

describe('shared references', () => {
  type Task = { done: boolean };
  probe<{ log: Task[]; last?: Task; bad: boolean }>('to an object', VIOLATED, {
    initial: () => ({ log: [], bad: false }),
    actions: {
      add(s, { when }) {
        when(!s.last);
        s.last = { done: false };
        s.log.push(s.last);
      },
      mark(s) {
        if (s.last) s.last.done = true;
      },
      look(s) {
        s.bad = s.log[0]?.done === true;
      },
    },
  });
  const arrays: Probed<{ a: number[]; b: number[]; bad: boolean }> = {
    initial: () => ({ a: [], b: [], bad: false }),
    actions: {
      link(s, { when }) {
        when(s.a.length === 0);
        s.b = s.a;
      },
      add(s, { when }) {
        when(s.a.push(1) === 1);
        s.bad = s.b.length > 0;
      },
    },
  };
  probe('to an array', VIOLATED, arrays);
  probe('to an array, with a view', VIOLATED, {
    ...arrays,
    view: ({ b }) => ({ bad: b.length > 0 }),
  });
  probe('to bytes', VIOLATED, {
    initial() {
      const a = new Uint8Array(1);
      return { a, b: a, bad: false };
    },
    actions: {
      write(s) {
        s.a[0] = 1;
        s.bad = s.b[0] === 1;
      },
    },
  });
  class Parent {
    bad = false;
    child = { parent: this };
  }
  probe('in a cycle', VIOLATED, {
    initial: () => new Parent(),
    actions: {
      go(s) {
        s.child.parent.bad = true;
      },
    },
  });
  probe('to members of a Set', VIOLATED, {
    initial: () => ({ set: new Set<object>(), last: {}, bad: false }),
    actions: {
      add(s, { when }) {
        s.last = { n: 0 };
        when(s.set.add(s.last).size <= 2);
      },
      remove(s) {
        s.bad = s.set.size === 2 && s.set.delete(s.last);
      },
    },
  });
});

describe('references', () => {
  const LEADER = { name: 'leader' };
  probe('to a constant of the module', VIOLATED, {
    initial: () => ({ phase: {}, bad: false }),
    actions: {
      lead(s) {
        s.phase = LEADER;
      },
      look(s) {
        s.bad = s.phase === LEADER;
      },
    },
  });
  const spoil = (s: { bad: boolean }) => {
    s.bad = true;
  };
  probe<{ next?: typeof spoil; bad: boolean }>('to a function of the module', VIOLATED, {
    initial: () => ({ bad: false }),
    actions: {
      set(s) {
        s.next = spoil;
      },
      call: (s) => s.next?.(s),
    },
  });
  const everybody = { bad: false };
  probe('to the whole state', 'must create a new object', { initial: () => everybody });
  const queue: number[] = [];
  probe('to an array of the module that changes', /^rejected/, {
    initial: () => ({ queue, bad: false }),
    actions: {
      add(s) {
        s.queue.push(1);
      },
    },
  });
});

const inc = (s: { inc(): unknown }) => s.inc();
const counting = (limit: number) => (s: { bad: boolean; inc(): number }) => {
  s.bad = s.inc() > limit;
};

class Counter {
  count = 0;
  bad = false;
  inc = () => ++this.count;
  next() {
    return ++this.count;
  }
}

const bound = () => {
  const counter = new Counter();
  return { bad: false, inc: counter.next.bind(counter) };
};

describe('hidden state', () => {
  class Secret {
    #count = 0;
    bad = false;
    inc() {
      this.bad = ++this.#count > 2;
    }
  }
  const secret = { initial: () => new Secret(), actions: { inc } };
  probe('in a private field', /state is an instance of Secret with #count.*replay: true/, secret);
  probe('in a private field, replayed', VIOLATED, {
    ...secret,
    replay: true,
    view: ({ bad }) => ({ bad }),
  });
  probe('in a variable', /state\.inc closes over count.*replay: true/, {
    initial() {
      let count = 0;
      return { bad: false, inc: () => ++count };
    },
    actions: { inc: counting(1000) },
  });
  probe('in a captured array', 'state.inc closes over queue', {
    initial() {
      const queue: number[] = [];
      return { bad: false, inc: () => queue.push(1) };
    },
    actions: { inc: counting(1000) },
  });
  probe('in a variable of a helper', 'state.inc closes over count', {
    initial() {
      let count = 0;
      const next = () => ++count;
      return { bad: false, inc: () => next() };
    },
    actions: { inc: counting(1000) },
  });
});

describe('state behind a function', () => {
  probe('is none in an arrow field', VIOLATED, {
    initial: () => new Counter(),
    actions: { inc: counting(2) },
  });
  class Emitter extends EventEmitter {
    count = 0;
    bad = false;
    constructor() {
      super();
      this.on('tick', () => {
        this.bad = ++this.count > 2;
      });
    }
  }
  probe('is none in a listener', VIOLATED, {
    initial: () => new Emitter(),
    actions: { inc: (s) => s.emit('tick') },
  });
  probe('in a bound function', /loses.*calls: inc, inc, inc\n.*bad.*state\.inc.*replay: true/s, {
    initial: bound,
    actions: { inc: counting(2) },
  });
  probe('that shows only after 100 calls', LOST, {
    initial: bound,
    actions: { inc: counting(100) },
  });
  probe('in a captured this', LOST, {
    initial: () => ({ bad: false, inc: new Counter().inc }),
    actions: { inc: counting(2) },
  });
});

describe('state behind a bound function', () => {
  probe('that only enables an action', LOST, {
    initial: bound,
    actions: {
      inc,
      spoil(s, { when }) {
        when(s.inc() > 3);
        s.bad = true;
      },
    },
  });
  probe('that only widens a choice', LOST, {
    initial: bound,
    actions: {
      pick(s, { choose }) {
        s.bad = choose([false, true].slice(0, s.inc()));
      },
    },
  });
});

describe('state outside the object', () => {
  const side = new WeakMap<object, number>();
  probe('in a WeakMap', /^(?!.*replay).*copy of its object loses.*changes side.*a field/s, {
    initial: () => ({ bad: false }),
    actions: {
      inc(s) {
        side.set(s, (side.get(s) ?? 0) + 1);
        s.bad = side.get(s) === 3;
      },
    },
  });
  const marked = new WeakSet<object>();
  probe('that only one of two paths to a state sets', LOST, {
    initial: () => ({ phase: 0, bad: false }),
    actions: {
      plain(s, { when }) {
        when(s.phase++ < 4);
      },
      marking(s, { when }) {
        when(s.phase++ === 2);
        marked.add(s);
      },
      look(s) {
        s.bad = s.phase === 4 && marked.has(s);
      },
    },
  });
  probe(
    'in a closure that a step creates',
    'state.waiting[0] is a function that a step has created',
    {
      initial: () => ({ bad: false, waiting: [] as (() => void)[] }),
      actions: {
        wait(s) {
          s.waiting[0] ??= () => {
            s.bad = true;
          };
        },
      },
    },
  );
  probe('in a captured array that was replaced', LOST, {
    initial() {
      const queue: number[] = [];
      return { queue, add: () => queue.push(1) };
    },
    actions: {
      reset(s) {
        s.queue = [];
      },
      add(s) {
        if (s.queue.length === 0) s.add();
      },
    },
  });
});

describe('byte arrays', () => {
  probe('that share a buffer', /loses.*state\.all and state\.head share a buffer.*replay: true/s, {
    initial() {
      const all = new Uint8Array(2);
      return { all, head: all.subarray(0, 1) };
    },
    actions: { write: (s) => s.all.fill(1) },
  });
});

describe('state that cannot be copied', () => {
  let lastId = 0;
  probe('in a counter of the module', /^rejected: .*different results/, {
    initial: () => ({ id: 0 }),
    actions: {
      draw(s) {
        s.id ||= ++lastId;
      },
    },
  });
  test.each([
    ['is a Proxy', () => new Proxy({}, {})],
    ['is an instance of WeakMap', () => new WeakMap()],
    ['is an instance of Promise', () => Promise.resolve()],
    ['is an instance of RegExp', () => /a/g],
    ['is an instance of', () => [1].values()],
    [
      '.now is a getter',
      () => ({
        get now() {
          return 1;
        },
      }),
    ],
  ])('in a part that %s', async (flaw, part) => {
    expect(await verdictOn({ initial: () => ({ part: part() }) })).toMatch(
      new RegExp(`state.part ?${flaw}.*replay: true`),
    );
  });
});

describe('a copy keeps', () => {
  class Clock extends Map<string, number> {
    owner = 'me';
    tick() {
      return this.set(this.owner, (this.get(this.owner) ?? 0) + 1).get(this.owner);
    }
  }
  probe('a subclass of Map', VIOLATED, {
    initial: () => ({ clock: new Clock(), bad: false }),
    actions: {
      tick(s) {
        s.bad = s.clock.tick() === 3;
      },
    },
  });
  const KEY = Symbol('key');
  test.each<[string, () => unknown]>([
    ['dates', () => new Date(5)],
    ['holes', () => Object.assign([], { 2: 'c', extra: 1 })],
    ['objects without a prototype', () => Object.assign(Object.create(null), { a: 1 })],
    ['symbols', () => ({ [KEY]: KEY })],
    ['reserved names', () => JSON.parse('{"~": "link", "~ a": 1, "__proto__": 2, "#id": 3}')],
    ['objects as keys', () => new Map([[{ a: 1 }, new Set([[2]])]])],
    ['immutable values', () => List([1n, Number.NaN])],
  ])('%s', async (_, create) => {
    const seen: unknown[] = [];
    const look = (s: { part: unknown }) => seen.push(s.part);
    expect(await verdictOn({ initial: () => ({ part: create() }), actions: { look } })).toBe(
      'holds in 1 states',
    );
    expect(seen[0]).toStrictEqual(create());
  });
});

describe('a property sees', () => {
  /** Like the sets of some CRDT packages, it leaves the native Set empty. */
  class Tagged extends Set<string> {
    added: string[] = [];
    override add(item: string) {
      this.added.push(item);
      return this;
    }
    override has(item: string) {
      return this.added.includes(item);
    }
  }
  class Versions extends Map<string, number> {
    latest = 0;
  }
  class Log extends Array<string> {
    offset = 0;
  }
  const initial = () => ({
    set: new Tagged(),
    map: new Versions(),
    log: new Log(),
    list: Object.assign(['a'], { cursor: 0 }),
  });
  type State = ReturnType<typeof initial>;

  /** Checks an invariant that is true initially, and false after the only step. */
  async function outcomeOf(isInitial: (state: Data<State>) => boolean) {
    const role = mutableRole({
      initial,
      actions: {
        change({ set, map, log, list }, { when }) {
          when(log.length === 0);
          set.add('x');
          map.set('x', ++map.latest);
          log.offset = log.push('x');
          list.cursor++;
        },
      },
    });
    const model = protocol({ name: 'probe', roles: () => ({ p: { count: 1, role } }) });
    const { outcome, counterexample } = await check(
      spec(model, { about: 'a probe', properties: [invariant('unchanged', each('p', isInitial))] }),
    );
    return `${outcome} ${counterexample?.text}`;
  }

  test.each<[string, (state: Data<State>) => boolean]>([
    ['the fields of a subclass of Set', ({ set }) => set.added.length === 0],
    ['the fields of a subclass of Map', ({ map }) => !(map.latest > 0)],
    ['the entries of a subclass of Map', ({ map }) => !map.super.has('x')],
    ['the fields of a subclass of Array', ({ log }) => !(log.offset > 0)],
    ['the items of a subclass of Array', ({ log }) => !log.super.includes('x')],
    ['the fields of an array', ({ list }) => !(list.cursor > 0)],
  ])('%s', async (_, isInitial) => {
    expect(await outcomeOf(isInitial)).toMatch(/^violated probe: 1 step.*Violated: unchanged/s);
  });

  // Specs also run without type checking.
  test('no built-in method in place of one that a subclass overrides', async () => {
    // @ts-expect-error The type has no methods either.
    await expect(outcomeOf(({ set }) => !set.has('x'))).rejects.toThrow('reads "has", which is');
  });

  test('no built-in size, which a subclass may not maintain', async () => {
    // @ts-expect-error The type has no size either.
    await expect(outcomeOf(({ set }) => !(set.size > 0))).rejects.toThrow(
      /reads "size", which is a getter or a method.*view/,
    );
  });
});

describe('a value that properties see in another form', () => {
  const ignore = () => {};
  class Idle {}
  class Failed {}
  class Stack extends Array<number> {}
  class Connection {
    isClosed = false;
    status: Idle | Failed = new Idle();
    start = new Date(5);
    end = new Date(5);
    bytes = new Uint8Array();
    stack = new Stack();
    listener: (() => void) | null = null;
    readonly job: { owner?: Connection } = { owner: this };
    readonly members: readonly ProcessId[] | undefined;
    constructor({ peers }: Context) {
      this.members = peers;
    }
  }
  const role = mutableRole({
    initial: (context) => new Connection(context),
    actions: {
      close(c, { when }) {
        when(!c.isClosed);
        c.isClosed = true;
        c.status = new Failed();
        c.start = new Date(6);
        c.bytes = Uint8Array.of(1);
        c.stack.push(1);
        c.listener = ignore;
      },
    },
  });
  const model = protocol({ name: 'probe', roles: () => ({ p: { count: 2, role } }) });

  test.each<[string, string | RegExp, (c: Data<Connection>) => boolean]>([
    ['a date', VIOLATED, ({ start, end }) => start <= end],
    ['a function', VIOLATED, ({ listener }) => !listener],
    ['an item of a subclass of Array', VIOLATED, ({ stack }) => stack[0] !== 1],
    ['a back reference', 'reads "isClosed" of a', ({ job }) => !job.owner?.isClosed],
    ['the peers', 'reads "length" of a', ({ members }) => !members?.length],
    ['a class', 'reads the class of a plain copy', ({ status }) => !(status instanceof Failed)],
    // @ts-expect-error Specs also run without type checking.
    ['a byte array', 'reads "length", which is', ({ bytes }) => !(bytes.length > 0)],
  ])('%s does not pass for an absent one', async (_, expected, holds) => {
    const reading = spec(model, {
      about: 'a probe',
      properties: [invariant('ok', each('p', holds))],
    });
    const verdict = await check(reading).then(
      ({ outcome, counterexample }) =>
        counterexample?.property === 'ok' ? outcome : 'no violation',
      String,
    );
    expect(verdict).toMatch(expected);
  });
});

describe('a property is rejected that reads a getter', () => {
  class Queue {
    count = 1;
    get length() {
      return this.count;
    }
  }
  class Worker {
    steps = 0;
    queues: Queue[] = [];
    get size() {
      return this.steps;
    }
  }
  const role = mutableRole({
    initial: () => new Worker(),
    actions: {
      work(worker, { when }) {
        when(worker.steps++ < 30);
        worker.queues = worker.steps === 17 ? [new Queue()] : [];
      },
    },
  });
  const model = protocol({ name: 'probe', roles: () => ({ p: { count: 1, role } }) });

  test.each<[string, string, (worker: Data<Worker>) => boolean]>([
    ['size', 'a name that libraries probe', ({ size }) => !(size > 0)],
    ['length', 'of an object that one state has', (w) => !w.queues.some((q) => q.length > 0)],
  ])('%s, %s', async (name, _, holds) => {
    const reading = spec(model, {
      about: 'a probe',
      properties: [invariant('empty', each('p', holds))],
    });
    await expect(check(reading)).rejects.toThrow(`reads "${name}", which is a getter or a method`);
  });
});

describe('a step is atomic', () => {
  const initial = () => ({ bad: false });
  probe('async', /"go" of role p is async.*inEveryOrder/, {
    initial,
    actions: {
      async go(s) {
        s.bad = true;
      },
    },
  });
  probe('a returned promise', /is async.*inEveryOrder/, {
    initial,
    actions: { go: () => Promise.resolve() },
  });
  const later = (defer: (run: () => void) => unknown): Probed<{ bad: boolean }> => ({
    initial,
    actions: {
      go(s) {
        defer(() => {
          s.bad = true;
        });
      },
    },
  });
  probe(
    'a floating promise',
    'leaves a promise callback behind',
    later((run) => Promise.resolve().then(run)),
  );
  probe(
    'setTimeout',
    'leaves a timer behind',
    later((run) => setTimeout(run)),
  );
  probe(
    'nextTick',
    'leaves a process.nextTick callback behind',
    later((run) => process.nextTick(run)),
  );
  probe(
    'queueMicrotask',
    'leaves a microtask behind',
    later((run) => queueMicrotask(run)),
  );
});

describe('the context', () => {
  probe('is not the vocabulary', 'calls the send of the vocabulary', {
    initial: () => ({}),
    actions: {
      go(_, { self }) {
        send(self, { kind: 'note' });
      },
    },
  });
  probe('copies a message', 'holds in 3 states', {
    initial: () => ({ bad: false, list: [] as number[] }),
    actions: {
      go(s, { self, send, when }) {
        when(s.list.length === 0);
        send(self, { kind: 'note', list: s.list });
        s.list.push(1);
      },
    },
    on: {
      note(s, { list }) {
        s.bad = list?.length !== 0;
      },
    },
  });
  probe('sends bytes', VIOLATED, {
    initial({ self, send }) {
      send(self, { kind: 'note', buffer: Buffer.from('hi'), bytes: Uint8Array.of(0, 255) });
      return { bad: false };
    },
    on: {
      note(s, { buffer, bytes }) {
        s.bad = Buffer.isBuffer(buffer) && `${buffer}` === 'hi' && bytes?.[1] === 255;
      },
    },
  });
  class Stamp {
    at = new Map([
      [2, 0],
      [1, 0],
    ]);
  }
  probe('sends classes and order', VIOLATED, {
    initial({ self, send }) {
      send(self, { kind: 'note', payload: new Stamp() });
      return { bad: false };
    },
    on: {
      note(s, { payload }) {
        s.bad = payload instanceof Stamp && [...payload.at.keys()].join() === '2,1';
      },
    },
  });
  probe(
    'rejects a function in a message, even if that is caught',
    'message.payload is a function',
    {
      initial: () => ({}),
      actions: {
        go(_, { self, send }) {
          try {
            send(self, { kind: 'note', payload: () => 1 });
          } catch {}
        },
      },
    },
  );
});

describe('a step', () => {
  probe('starts timers', VIOLATED, {
    initial({ start }) {
      start('alarm', 2);
      return { count: 0, bad: false };
    },
    timers: {
      alarm(s, { start }) {
        s.bad = ++s.count > 1;
        start('alarm', 1);
      },
    },
  });
  probe('chooses', 'holds in 7 states', {
    initial: () => ({ value: '' }),
    actions: {
      go(s, { choose, when }) {
        when(!s.value);
        s.value = choose(['a', 'b']) + choose(['x', 'y', 'z']);
      },
    },
  });
  probe('chooses an initial state', 'holds in 2 states', {
    initial: ({ choose }) => ({ on: choose([true, false]) }),
  });
  probe('chooses and abandons, even if that is caught', 'holds in 3 states', {
    initial: () => ({ value: '', bad: false }),
    actions: {
      go(s, { choose, when }) {
        try {
          when(!s.value);
          s.value = choose(['a', 'b']);
        } catch {
          s.bad = true;
        }
      },
    },
  });
});

describe('a crash', () => {
  class Store {
    count = 0;
  }
  const sharing = (
    isBad: (store: Store, other: Store) => boolean,
  ): Probed<{ cache: { store: Store }; store: Store; bad: boolean }> => ({
    initial() {
      const store = new Store();
      return { cache: { store }, store, bad: false };
    },
    durable: ['store'],
    recover(s) {
      s.bad = isBad(s.store, s.cache.store);
    },
    actions: {
      write(s) {
        s.cache.store.count = 1;
      },
    },
  });
  probe(
    'keeps references to a durable field',
    /^holds/,
    sharing((one, other) => one !== other),
    { crashes: true },
  );
  probe(
    'keeps a durable field',
    VIOLATED,
    sharing((one) => one instanceof Store && one.count === 1),
    { crashes: true },
  );
});

describe('symmetry', () => {
  type Voter = {
    asked: boolean;
    map: Map<unknown, unknown>;
    byName: object;
    peers?: readonly ProcessId[];
  };
  const voting = (
    note: (s: Voter, from: ProcessId, self: ProcessId) => unknown,
    more = (_: Context) => ({}),
  ): Probed<Voter> => ({
    unordered: true,
    initial: (context) => ({ asked: false, map: new Map(), byName: {}, ...more(context) }),
    actions: {
      ask(s, { peers, sendAll }) {
        if (!s.asked) sendAll(s.peers ?? peers, { kind: 'note' });
        s.asked = true;
      },
    },
    on: { note: (s, { from }, { self }) => note(s, from, self) },
  });
  const three = { count: 3, symmetric: true };
  const byId = (s: Voter, id: ProcessId) => s.map.set(id, 1);
  const ASYMMETRIC = /^rejected: .*breaks the declared symmetry/;
  // Each process has not asked, or has asked and been heard by some of its two peers: 125 states in 30 orbits.
  probe('with ids as keys of a Map', 'holds in 30 states', voting(byId), three);
  probe(
    'with the peers in the state',
    'holds in 30 states',
    voting(byId, ({ peers }) => ({ peers })),
    three,
  );
  probe(
    'with a copy of the peers',
    ASYMMETRIC,
    voting(byId, ({ peers }) => ({ peers: [...peers] })),
    three,
  );
  probe(
    'with ids as names of fields',
    ASYMMETRIC,
    voting((s, id) => Reflect.set(s.byName, `${id}`, 1)),
    three,
  );
  probe(
    'with ids in strings',
    ASYMMETRIC,
    voting((s, id) => s.map.set(`vote of ${id}`, 1)),
    three,
  );
  probe(
    'with ids compared by <',
    /^throws/,
    voting((s, id, self) => s.map.set(id, id < self)),
    three,
  );
  probe(
    'with names compared by <',
    ASYMMETRIC,
    voting((s, id, self) => s.map.set(id, `${id}` < `${self}`)),
    three,
  );
});
