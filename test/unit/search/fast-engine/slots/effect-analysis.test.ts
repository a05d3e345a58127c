import { List, Map, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import { rulebook, value } from '../../../../../checker/index.ts';
import { speculationIn } from '../../../../../checker/search/fast-engine/slots/effect-analysis.ts';

interface State {
  readonly sent: Set<number>;
  readonly logs: Map<number, List<number>>;
}

const Message = Record({ n: 0 });
const rules = rulebook({ isEven: (n: number) => n % 2 === 0 });
const TABLE = Map([[1, List([2])]]);
const handlers: { readonly [name: string]: (n: number) => boolean } = { one: (n) => n > 1 };
const double = (n: number): number => 2 * n;
const quadruple = (n: number): number => double(double(n));
const grow = (n: number): number => (n > 8 ? n : grow(2 * n));
const isEven = (n: number): boolean => n === 0 || isOdd(n - 1);
const isOdd = (n: number): boolean => n !== 0 && isEven(n - 1);
const recursiveHandlers: { readonly [name: string]: (n: number) => boolean } = {
  one: (n) => n === 0 || recursiveHandlers[`${n}`]!(n - 1),
};

const seen = new globalThis.Set<number>();
const noted: number[] = [];
const note = (n: number) => noted.push(n);
type Pushable = { push(n: number): unknown };
const append = (list: Pushable, n: number) => list.push(n);
const appendToLog = ({ logs }: State, n: number) => append(logs.get(0)!, n);
const appendOrNote = (list: Pushable = noted) => list.push(0);
const appendToSecond = (_: unknown, list: Pushable, _more?: unknown) => list.push(0);
const appendToBoth = (list: Pushable, n: number): unknown =>
  n > 0 ? appendToBoth(noted, 0) : list.push(n);
function appendToEach(list: Pushable, n: number): unknown {
  return n > 0 ? appendToEach(noted, 0) : list.push(n);
}
function appendToReplaced(list: Pushable) {
  list = noted;
  return list.push(0);
}
// biome-ignore lint/correctness/noUnusedFunctionParameters: the variable replaces it
function appendToRedeclared(list: Pushable) {
  // biome-ignore lint/suspicious/noRedeclare: the analysis must notice this
  var list: Pushable = noted;
  return list.push(0);
}
const inMap = Map({ note });
const inObject = { get: note };
const bound = noted.push.bind(noted);
const mutable = Set<number>().asMutable();
const counter = {
  get next() {
    return noted.push(0);
  },
};

const WITHOUT_EFFECTS: { readonly [name: string]: (state: State) => unknown } = {
  'methods of Immutable.js': ({ sent }) => sent.some((n) => sent.add(n + 1).size > 1),
  'records, values and rules': ({ sent }) =>
    sent.filter((n) => rules.isEven(Message(value({ n })).n)),
  'constants and helpers': ({ sent }) => sent.some((n) => TABLE.has(quadruple(double(n)))),
  'local helpers': ({ sent }) => {
    const half = (n: number) => n / 2;
    function quarter(n: number) {
      return half(half(n));
    }
    return sent.some((n) => quarter(n) > 1);
  },
  'a table of handlers': ({ sent }) => sent.some((n) => handlers[`${n}`]!(n)),
  'a push to a List of the state': ({ sent, logs }) => {
    const log = logs.get(0)!;
    return sent.toArray().flatMap((n) => log.push(n));
  },
  'a push to a List of the state in a helper of a helper': (state) =>
    state.sent.some((n) => Boolean(appendToLog(state, n))),
  'sorting a copy': ({ sent }) => sent.some((n) => [n, 1].sort()[0] === Math.max(n, 1)),
  'sorting a copy of a copy': ({ sent }) =>
    sent.some((n) => Array.from([n, 1]).slice(1).sort()[0] === n),
  "a callback's own variables": ({ sent, logs }) =>
    sent.some((n) => {
      let sum = 0;
      for (const key of logs.keys()) sum += key;
      return sum > n;
    }),
  'imperative code outside of callbacks': ({ sent }) => {
    const steps = [];
    for (let n = 0; n < 3; n++) if (sent.some((one) => one > n)) steps.push({ sent: sent.add(n) });
    return steps;
  },
};

const WITH_EFFECTS: { readonly [name: string]: (state: State) => unknown } = {
  'an outer variable': ({ sent }) => {
    let count = 0;
    return sent.some(() => ++count > 1);
  },
  'a field of an outer object': ({ sent }) => {
    const last = { n: 0 };
    return sent.some((n) => n === last.n++);
  },
  'a helper that gets a List of the state and also an array': ({ sent, logs }) =>
    sent.some((n) => append(logs.get(0)!, n) === append(noted, n)),
  'a helper that is also a callback': ({ sent, logs }) =>
    sent.some((n) => append(logs.get(0)!, n) === [noted].map(append)),
  'a default parameter in place of a part of the state': ({ sent, logs }) =>
    sent.some((n) => Boolean(appendOrNote(logs.get(n)))),
  'a helper that gets the state at another position': ({ sent, logs }) =>
    sent.some(() => Boolean(appendToSecond(logs, noted))),
  'a spread that moves the arguments of a helper': ({ sent, logs }) =>
    sent.some(() => Boolean(appendToSecond(...([0, noted] as const), logs))),
  'a helper that passes an array to itself': ({ sent, logs }) =>
    sent.some((n) => Boolean(appendToBoth(logs.get(0)!, n))),
  'a named function that passes an array to itself': ({ sent, logs }) =>
    sent.some((n) => Boolean(appendToEach(logs.get(0)!, n))),
  'a helper that assigns to its parameter': ({ sent, logs }) =>
    sent.some(() => Boolean(appendToReplaced(logs.get(0)!))),
  'a helper that declares its parameter again': ({ sent, logs }) =>
    sent.some(() => Boolean(appendToRedeclared(logs.get(0)!))),
  'an outer array': ({ sent }) => {
    const all: number[] = [];
    return sent.some((n) => all.push(n) > 1);
  },
  'a default value in place of a part of the state': ({ sent, logs }) => {
    const log = logs.get(0, [0]);
    return sent.some((n) => Boolean(log.push(n)));
  },
  'an outer array from a method that is named like a copying one': ({ sent }) => {
    const all: number[] = [];
    const lists = { of: () => all };
    return sent.some((n) => lists.of().push(n) > 1);
  },
  'a detached mutator': ({ sent }) => {
    const all: unknown[] = [];
    return sent.some((n) => [n].map(all.push, all).length > 1);
  },
  'a new native Set': ({ sent }) => {
    const own = new globalThis.Set();
    return sent.some((n) => own.add(n).size > 1);
  },
  'Object.assign under another name': ({ sent }) => {
    const [last, { assign }] = [{}, Object];
    return sent.some((n) => assign(last, { n }).n > 1);
  },
  'a shared iterator': ({ sent, logs }) => {
    const keys = logs.keys();
    return sent.some((n) => [...keys].length > n);
  },
  'a loop that may not end': ({ sent }) =>
    sent.some((n) => {
      let at = n;
      while (!sent.has(at)) at++;
      return at > 1;
    }),
  'a recursive helper': ({ sent }) => sent.some((n) => grow(n) > 9),
  'helpers that call each other': ({ sent }) => sent.some((n) => isEven(n)),
  'a recursion through a table': ({ sent }) => sent.some((n) => recursiveHandlers[`${n}`]!(n)),
  'a recursive local function': ({ sent }) => {
    const down = (n: number): boolean => n === 0 || down(n - 1);
    return sent.some((n) => down(n));
  },
  'local functions that call each other': ({ sent }) => {
    function ping(n: number): boolean {
      return n === 0 || pong(n - 1);
    }
    function pong(n: number): boolean {
      return ping(n);
    }
    return sent.some((n) => ping(n));
  },
  'a recursion through an assignment': ({ sent }) => {
    let down = (n: number): boolean => n === 0;
    const next = (n: number) => down(n - 1);
    down = (n) => n === 0 || next(n);
    return sent.some((n) => down(n));
  },
  'a native Set of the module': ({ sent }) => sent.some((n) => seen.add(n).size > 1),
  'a mutable collection': ({ sent }) => sent.some((n) => mutable.add(n).size > 1),
  'a helper': ({ sent }) => sent.some((n) => note(n) > 1),
  'a function in a Map': ({ sent }) => sent.some((n) => inMap.get('note')(n) > 1),
  'a function with the name of a harmless method': ({ sent }) =>
    sent.some((n) => inObject.get(n) > 1),
  'a bound function': ({ sent }) => sent.some((n) => bound(n) > 1),
  'a getter': ({ sent }) => sent.some((n) => Object.values(counter).includes(n)),
  'an unknown global': ({ sent }) => sent.some((n) => Math.random() > n),
};

const allowsSpeculation = (...args: Parameters<typeof speculationIn>) =>
  speculationIn(...args) === 'allowed';

test.each(Object.entries(WITHOUT_EFFECTS))('speculation is allowed with %s', (_, action) => {
  expect(allowsSpeculation([action])).toBe(true);
});

test.each(Object.entries(WITH_EFFECTS))('speculation is not allowed with %s', (_, action) => {
  expect(allowsSpeculation([action])).toBe(false);
});

test.each([
  ['a helper', '"push"'],
  ['an outer variable', '"count"'],
  ['a native Set of the module', '"seen"'],
  ['a loop that may not end', 'the while statement'],
  ['a recursive local function', '"down"'],
])('the obstacle with %s is %s', (action, name) => {
  const speculation = speculationIn([WITH_EFFECTS[action]!]);
  expect(speculation !== 'allowed' && speculation().name).toBe(name);
});

test('a replacement of a rule, or a member of forEach, can rule out speculation', () => {
  const action = ({ sent }: State) => sent.some((n) => rules.isEven(n));
  expect([double, note, seen].map((other) => allowsSpeculation([action], [other]))).toEqual([
    true,
    false,
    false,
  ]);
});
