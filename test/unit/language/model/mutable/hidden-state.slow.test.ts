import { EventEmitter } from 'node:events';
import { describe, expect, test } from 'vitest';
import { probe, VIOLATED, verdictOn } from './probe.ts';

const LOST = 'role p has state that a copy of its object loses';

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
