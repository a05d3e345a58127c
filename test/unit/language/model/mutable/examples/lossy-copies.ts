// One class with everything that a plain copy loses, and a property for each loss.

export class Clock {
  time = 0;
  valueOf() {
    return this.time;
  }
}
export class Ballot {
  round = 0;
  toString() {
    return `b${this.round}`;
  }
  toJSON() {
    return this.round;
  }
}
export class Follower {}
export class Leader {
  get isLeader() {
    return true;
  }
  *[Symbol.iterator]() {
    yield 'leader';
  }
}
class Item {
  parent: Item | null = null;
  children: Item[] = [];
}

export class Peer {
  steps = 0;
  clock = new Clock();
  ballot = new Ballot();
  state: Follower | Leader = new Follower();
  root = new Item();
  jobs: { id: number }[] = [];
  running: { id: number } | null = null;

  get hasStarted() {
    return this.steps > 0;
  }

  step() {
    this.steps++;
    this.clock.time++;
    this.ballot.round++;
    this.state = new Leader();
    this.root.children.push(Object.assign(new Item(), { parent: this.root }));
    this.running = { id: this.steps };
    this.jobs.push(this.running);
  }
}

/** The verdict on two peers, the one with plain copies, and an invariant over each pair. */
export const LOSSES: readonly [string, string, RegExp, (a: Peer, b: Peer) => boolean][] = [
  ['valueOf', 'violated', /reads "valueOf".* of Clock/, (a, b) => !(a.clock > b.clock)],
  [
    'toString',
    'violated',
    /reads "toString".* of Ballot/,
    (a, b) => `${a.ballot}` === `${b.ballot}`,
  ],
  ['toJSON', 'violated', /reads "toJSON"/, (a) => JSON.stringify(a.ballot) !== '1'],
  [
    'an iterator',
    'violated',
    /reads "Symbol\(Symbol.iterator\)"/,
    (a) => Array.from(Object(a.state)).length === 0,
  ],
  ['constructor', 'violated', /reads the class/, (a) => a.state.constructor.name !== 'Leader'],
  ['instanceof', 'violated', /reads the class/, (a) => !(a.state instanceof Leader)],
  [
    'a getter of one of two equal copies',
    'violated',
    /reads "isLeader"/,
    (a) => !Object(a.state).isLeader,
  ],
  ['a test for a getter', 'violated', /reads "isLeader"/, (a) => !('isLeader' in a.state)],
  ['a getter of the root', 'violated', /reads "hasStarted".*view: 'object'/, (a) => !a.hasStarted],
  [
    'a shared reference',
    'holds',
    /different results.*===/s,
    (a) => !a.running || a.jobs.includes(a.running),
  ],
  [
    'a back pointer',
    'holds',
    /^violated$/,
    ({ root }) => root.children.every((child) => child.parent === root),
  ],
];
