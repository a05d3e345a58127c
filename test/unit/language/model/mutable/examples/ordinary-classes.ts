// Small classes as applications have them. Each has a step, and an observation that a plain copy would often get wrong.

export interface Sample {
  step(input: number): unknown;
  /** @param other the object of another process */
  observe(other: this): unknown;
}

class Counter {
  count = 0;
  valueOf() {
    return this.count;
  }
}
class Ballot {
  round = 0;
  toString() {
    return `b${this.round}`;
  }
  toJSON() {
    return -this.round;
  }
}
class Money {
  cents = 0;
  [Symbol.toPrimitive](hint: string) {
    return hint === 'string' ? `$${this.cents}` : this.cents;
  }
  equals(other: Money) {
    return this.cents % 2 === other.cents % 2;
  }
}
class Range {
  end = 0;
  *[Symbol.iterator]() {
    for (let item = 0; item < this.end; item++) yield item;
  }
  get length() {
    return this.end;
  }
}
class Follower {
  static readonly rank: number = 0;
  get canVote() {
    return true;
  }
}
class Candidate extends Follower {
  static override readonly rank = 1;
}
class Leader extends Follower {
  override get canVote() {
    return false;
  }
}
class Tally extends Map<number, number> {
  override get(key: number) {
    return super.get(key) ?? -1;
  }
}
class Stack extends Array<number> {
  get top() {
    return this.at(-1);
  }
}
class Link {
  next: Link = this;
  previous: Link = this;
}
class Account {
  private balance = 0;
  deposit(amount: number) {
    this.balance += amount;
  }
  get isRich() {
    return this.balance > 1;
  }
}

const roleFor = (input: number) => (input === 0 ? new Candidate() : new Leader());
const MODES = [{ name: 'mode' }, { name: 'mode' }];
const TAGS = [Symbol('a'), Symbol('b')];
const HANDLERS = [(n: number) => n + 1, (n: number) => n * 3];
const SECRET = Symbol('secret');

/** A class with one field, which `change` replaces. */
const holding = <Value>(
  create: () => Value,
  change: (value: Value, input: number) => Value,
  observe: (value: Value, other: Value) => unknown,
) =>
  class Holder implements Sample {
    value = create();
    step(input: number) {
      this.value = change(this.value, input);
    }
    observe(other: this) {
      return observe(this.value, other.value);
    }
  };

/** Like `holding`, for a value that is mutated. */
const mutating = <Value>(
  create: () => Value,
  change: (value: Value, input: number) => unknown,
  observe: (value: Value, other: Value) => unknown,
) =>
  holding(
    create,
    (value, input) => {
      change(value, input);
      return value;
    },
    observe,
  );

const counter = (observe: (a: Counter, b: Counter) => unknown) =>
  mutating(
    () => new Counter(),
    (c, n) => (c.count += n),
    observe,
  );
const ballot = (observe: (a: Ballot, b: Ballot) => unknown) =>
  mutating(
    () => new Ballot(),
    (b, n) => (b.round += n),
    observe,
  );
const money = (observe: (a: Money, b: Money) => unknown) =>
  mutating(
    () => new Money(),
    (m, n) => (m.cents += n),
    observe,
  );
const range = (observe: (a: Range) => unknown) =>
  mutating(
    () => new Range(),
    (r, n) => (r.end += n),
    observe,
  );
const status = (observe: (a: Follower, b: Follower) => unknown) =>
  holding(
    () => new Follower(),
    (_, n) => roleFor(n),
    observe,
  );
const set = (observe: (a: Set<number>, b: Set<number>) => unknown) =>
  mutating(
    () => new Set<number>(),
    (s, n) => s.add(n),
    observe,
  );
const oneOf = <Value>(values: readonly Value[], observe: (a: Value, b: Value) => unknown) =>
  holding(
    () => values[0]!,
    (_, n) => values[n]!,
    observe,
  );

class Scheduler implements Sample {
  jobs = [{ id: 0 }, { id: 0 }];
  running = { id: 0 };
  step(input: number) {
    this.running = this.jobs[input]!;
  }
  observe() {
    return this.jobs.indexOf(this.running);
  }
}
class Owner implements Sample {
  parts: { owner: Owner | null }[] = [];
  step(input: number) {
    this.parts.push({ owner: input === 0 ? this : null });
  }
  observe() {
    return this.parts.map(({ owner }) => owner === this);
  }
}
class Emitter implements Sample {
  events: number[] = [];
  last = () => this.events.at(-1);
  step(input: number) {
    this.events.push(input);
  }
  observe() {
    return this.last();
  }
}
class Lazy implements Sample {
  declare first?: true;
  declare second?: true;
  step(input: number) {
    this[input === 0 ? 'first' : 'second'] = true;
  }
  observe() {
    return Object.keys(this);
  }
}
class Optional extends Lazy {
  override observe() {
    return this.second ? ['second'] : [];
  }
}
class Hidden implements Sample {
  [SECRET] = 0;
  step(input: number) {
    this[SECRET] += input;
  }
  observe() {
    return this[SECRET];
  }
}
class Twin implements Sample {
  items: number[] = [];
  step(input: number) {
    this.items.push(input);
  }
  observe(other: this) {
    return [this === other, this.items === other.items, JSON.stringify(this)];
  }
}

export const SAMPLES: Readonly<Record<string, new () => Sample>> = {
  'valueOf in a comparison': counter((a, b) => a > b),
  'valueOf in arithmetic': counter((a, b) => Math.max(+a, +b)),
  'toString in a template': ballot((a, b) => `${a}` === `${b}`),
  'toString in a sort': ballot((a, b) => [a, b].sort().join()),
  toJSON: ballot((a) => JSON.stringify(a)),
  toPrimitive: money((a, b) => `${a} ${a < b}`),
  'an equals method': money((a, b) => a.equals(b)),
  'an iterator': range((a) => [...a]),
  'a getter named length': range((a) => a.length),
  instanceof: status((a) => a instanceof Leader),
  'the name of a class': status((a) => a.constructor.name),
  'equal classes': status((a, b) => a.constructor === b.constructor),
  'an overridden getter': status((a) => a.canVote),
  'a static field': status((a) => Reflect.get(a.constructor, 'rank')),
  'the order of a Set': set((a) => [...a]),
  'two Sets': set((a, b) => a instanceof Set && [...a].every((item) => b.has(item))),
  'the order of a Map': mutating(
    () => new Map<number, number>(),
    (m, n) => m.set(n, 0),
    (m) => [...m.keys()],
  ),
  'a Map of Sets': mutating(
    () => new Map([[0, new Set<number>()]]),
    (m, n) => m.get(0)?.add(n),
    (m) => m.get(0)?.values().next().value,
  ),
  'objects as keys': mutating(
    () => new Map<object, number>(),
    (m, n) => m.set(MODES[n]!, n),
    (m) => m.get(MODES[1]!),
  ),
  'a subclass of Map': mutating(
    () => new Tally(),
    (m, n) => m.set(n, n),
    (m) => m.get(1),
  ),
  'a subclass of Array': mutating(
    () => new Stack(),
    (s, n) => s.push(n),
    (s) => s.top,
  ),
  'a sparse array': mutating(
    (): number[] => [],
    (a, n) => (a[n * 2] = 0),
    (a) => Object.keys(a),
  ),
  'the order of fields': mutating(
    () => ({}),
    (o, n) => Reflect.set(o, `key${n}`, 0),
    Object.keys,
  ),
  'no prototype': mutating(
    () => Object.create(null),
    (o, n) => (o[n] = n),
    (o) => ['toString' in o, 1 in o],
  ),
  'a date': mutating(
    () => new Date(0),
    (d, n) => d.setUTCFullYear(2000 + n),
    (d) => d.toISOString(),
  ),
  'a byte array': mutating(
    () => new Uint8Array(2),
    (b, n) => b.fill(7, n),
    (b) => [b.length, b[0]],
  ),
  'a Buffer': holding(
    () => Buffer.from(''),
    (b, n) => Buffer.from(`${b}${n}`),
    (a, b) => a.compare(b),
  ),
  'a private field': mutating(
    () => new Account(),
    (a, n) => a.deposit(n),
    (a) => a.isRich,
  ),
  'a ring': mutating(
    () => new Link(),
    (l, n) => (l.next = n === 0 ? l : Object.assign(new Link(), { previous: l })),
    (l) => [l.next === l, l.next.previous === l],
  ),
  'negative zero': oneOf([0, -0], (a) => 1 / a > 0),
  'constants of a module': oneOf(MODES, (a, b) => a === b),
  symbols: oneOf(TAGS, (a) => a === TAGS[1]),
  'stored functions': oneOf(HANDLERS, (a) => a(5)),
  'a shared reference': Scheduler,
  'a reference to the root': Owner,
  'an arrow function': Emitter,
  'fields that are added later': Lazy,
  'an optional field': Optional,
  'a symbol as a key': Hidden,
  'equal objects of two processes': Twin,
};
