import { List } from 'immutable';
import { describe, expect, test } from 'vitest';
import { type Probed, probe, VIOLATED, verdictOn } from './probe.ts';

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
