import { describe, expect, test } from 'vitest';
import { check } from '../../../../../checker/commands/library/check.ts';
import { type Data, each, invariant, type ProcessId, spec } from '../../../../../checker/index.ts';
import { type Context, mutableRole, protocol, VIOLATED } from './probe.ts';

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
