/** Random programs with live fakes, whose log shows the order of all their events and each time that they have read. */

import fc from 'fast-check';
import { inEveryOrder, invariant, type Spec, spec } from '../../../checker/index.ts';
import { sleep } from '../../unit/async/programs.ts';

/** Memory that the tasks and the fake share, and that Holds cannot see. */
let log: string[] = [];

const note = (event: string): void => void log.push(event);

class Store {
  async put(name: string) {
    note(`${name} takes effect`);
  }
  async stamp(name: string) {
    note(`${name} takes effect at ${Date.now()}`);
  }
  async linger(name: string) {
    await sleep(300);
    note(`${name} ends`);
  }
}

const call = (store: Store, method: keyof Store, name: string) =>
  store[method](name).then(
    () => note(`${name} returns`),
    () => note(`${name} fails`),
  );

const OPERATIONS = {
  put: (store, name) => call(store, 'put', name),
  stamp: (store, name) => call(store, 'stamp', name),
  linger: (store, name) => call(store, 'linger', name),
  read: (store, name) => call(store, 'put', name).then(() => note(`${name} reads ${Date.now()}`)),
  both: (store, name) => Promise.all([1, 2].map((part) => call(store, 'put', `${name}.${part}`))),
  sleep: (_, name) => sleep(1000).then(() => note(`${name} wakes`)),
  timer: (_, name) => void setTimeout(() => note(`${name} fires`), 700),
  sweep: (_, name) => void setInterval(() => log.at(-1) !== name && note(name), 900).unref(),
  async timeout(store, name) {
    const timer = setTimeout(() => note(`${name} times out`), 500);
    await call(store, 'put', name);
    clearTimeout(timer);
  },
  draw: (store, name) => call(store, 'put', name).then(() => note(`${Math.random() < 0.001}`)),
} satisfies Record<string, (store: Store, name: string) => unknown>;

type Operation = keyof typeof OPERATIONS;

export interface Program {
  readonly ann: readonly Operation[];
  readonly bob: readonly Operation[];
  /** Whether Ann and Bob are requests to one server. */
  readonly isServer: boolean;
  /** The invariant reads the clock once the log has this many events. */
  readonly readsFrom: number;
  readonly set: Readonly<Record<string, number>>;
}

const operation = fc.constantFrom(...(Object.keys(OPERATIONS) as Operation[]));

export const programs: fc.Arbitrary<Program> = fc.record({
  // Most histories are equal because of a timer.
  ann: fc
    .tuple(fc.constantFrom<Operation>('timer', 'timeout'), operation)
    .chain((both) => fc.shuffledSubarray(both, { minLength: 2 })),
  bob: fc.array(operation, { maxLength: 1 }),
  isServer: fc.boolean(),
  readsFrom: fc.constantFrom(Infinity, Infinity, 2, 4),
  set: fc.constantFrom<Program['set']>(
    {},
    { lateStart: 0 },
    { preemptions: 1 },
    { maxLevel: 2 },
    { maxLevel: 2, loss: 1, slowCall: 2 },
    { preemptions: 1, lateStart: 0, slowCall: 2 },
    { preemptions: 1, lateStart: 2, slowCall: 0 },
    { preemptions: 1, lateStart: 0, loss: 1 },
    { preemptions: 1, lateStart: 0, delay: 1 },
    { preemptions: 1, lateStart: 0, pause: 1 },
    { preemptions: 1, slowCall: 0, crash: 1, restart: 1 },
    { preemptions: 1, lateStart: 0, duplication: 1 },
  ),
});

/** A spec whose invariant adds each state that it sees to `states`. */
export function specOf(program: Program, states: Set<string>): Spec {
  const run = async (store: Store, task: 'ann' | 'bob') => {
    note(`${task} begins`);
    for (const [index, name] of program[task].entries())
      await OPERATIONS[name](store, `${task} ${index}`);
  };
  type Tasks = Record<string, (world: { store: Store }) => unknown>;
  const tasks: Tasks = program.isServer
    ? { server: ({ store }) => ({ ann: () => run(store, 'ann'), bob: () => run(store, 'bob') }) }
    : { ann: ({ store }) => run(store, 'ann'), bob: ({ store }) => run(store, 'bob') };
  const world = () => {
    log = [];
    return { store: new Store() };
  };
  const isNoted = () =>
    Boolean(states.add(String([log, log.length >= program.readsFrom && Date.now()])));
  return spec(inEveryOrder({ name: 'random', world, tasks }), {
    about: 'a random program',
    properties: [invariant('the state is noted', isNoted)],
  });
}
