import { describe } from 'vitest';
import type { ProcessId } from '../../../../../checker/index.ts';
import { type Context, type Probed, probe, send, VIOLATED } from './probe.ts';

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
