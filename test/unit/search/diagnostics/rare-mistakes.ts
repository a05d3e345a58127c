/**
 * Each detector of a mistake that can cause a wrong pass must find it in one late state of 5,000. There, a mistake that changes no result
 * must not fail the check.
 */

import { isDeepStrictEqual } from 'node:util';
import { List, Map, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  behaviour,
  invariant,
  processes,
  type Spec,
  spec,
  system,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';

const IDLE = Object.freeze({ kind: 'idle' });
const Lease = Record({ term: 0 });

const lateData = () => ({
  decision: 0,
  ids: List([{ id: 1 }, { id: 1 }]),
  events: Set([value({ kind: 'shipped' })]),
  votes: Set([1, 2]),
  terms: Map(processes('peer', 2).map((id) => [id, 1])),
  mode: { kind: 'idle' },
  lock: { isHeld: false },
  queue: [1],
  lease: Lease(),
});
type Data = ReturnType<typeof lateData>;

/** Only the late state has data, which keeps the other calls cheap. */
export interface State {
  count: number;
  readonly data: Data | null;
}

/** Returns the fields of the data that change. */
type Slip = (data: Data, state: State) => Partial<Data>;

export const LATE = 4321;
export const LAST = 4999;
export const stateAt = (count: number): State => ({
  count,
  data: count === LATE ? lateData() : null,
});
/** Long strides keep the paths short. */
export const nextStates = ({ count }: State) =>
  [count + 1, count + 100].filter((next) => next <= LAST).map(stateAt);
export const afterSlip = (data: Data): State => ({ count: LAST + 1, data });

export type Ping = { kind: 'ping'; number: number };
export const { role, protocol, step, send, start } = vocabulary<Ping, 'node', 'retry'>();
type Node = Parameters<typeof role<State>>[0];
export type Action = NonNullable<Node['actions']>[string];

export function protocolWith(
  slip: (data: Data, ...args: Parameters<Action>) => ReturnType<Action>,
  on: Node['on'] = {},
): Spec {
  const node = role<State>({
    initial: () => stateAt(0),
    on,
    actions: {
      act: (me, context) =>
        me.count === LATE && me.data
          ? slip(me.data, me, context)
          : nextStates(me).map((next) => step(next)),
    },
  });
  return spec(protocol({ name: 'rare', roles: () => ({ node: { count: 1, role: node } }) }), {
    about: 'a rare mistake',
    properties: [invariant('nothing is lost', (_, { faults }) => faults.loss === 0)],
    accept: { 'vacuous-property': 'only the action matters' },
  });
}

export const MODELS = {
  protocol: (slip: Slip) =>
    protocolWith((data, me) => step(afterSlip({ ...data, ...slip(data, me) }))),
  'state machine': (slip: Slip): Spec => {
    const act = (state: State) =>
      state.count === LATE && state.data
        ? afterSlip({ ...state.data, ...slip(state.data, state) })
        : nextStates(state);
    return spec(system({ name: 'rare', define: () => behaviour(stateAt(0), { act }) }), {
      about: 'a rare mistake',
      properties: [invariant('the decision is valid', ({ data }) => data?.decision !== -1)],
    });
  },
};

/** The step depends on a condition. */
const deciding =
  (condition: (data: Data, state: State) => unknown): Slip =>
  (data, state) => ({ decision: condition(data, state) ? 1 : 2 });

/** A condition that no compiler has seen. Like a CommonJS module, it is not in strict mode. */
export function untyped(expression: string): Slip {
  const condition = new Function('data', 'state', `return ${expression};`);
  return deciding((data, state) => condition(data, state));
}

function succeeds(write: () => unknown): boolean {
  try {
    write();
    return true;
  } catch {
    return false;
  }
}

const IDENTITY = 'Equal values are not always the same object';
const MUTATION = 'mutates its input';
const PLAIN_KEY = 'has(value({ … }))';

const ERRORS: readonly (readonly [name: string, slip: Slip, message: string])[] = [
  ['identity in a Set', deciding(({ ids }) => ids.toSet().size === ids.size), IDENTITY],
  ['identity with !==', deciding(({ ids }) => ids.first() !== ids.last()), IDENTITY],
  ['identity of a constant', deciding(({ mode }) => mode === IDLE), IDENTITY],
  ['includes a new object', deciding(({ ids }) => ids.includes({ id: 1 })), 'a new object'],
  ['has a plain key', deciding(({ events }) => events.has({ kind: 'shipped' })), PLAIN_KEY],
  [
    'deletes a plain key',
    ({ events }) => ({ events: events.delete({ kind: 'shipped' }) }),
    PLAIN_KEY,
  ],
  ['subtracts a plain key', untyped("data.events.subtract([{ kind: 'shipped' }]).size"), PLAIN_KEY],
  ['a plain key among plain ones', untyped('data.ids.toSet().has({ id: 1 })'), PLAIN_KEY],
  [
    'a plain object in a list of values',
    untyped("[...data.events].includes({ kind: 'shipped' })"),
    PLAIN_KEY,
  ],
  [
    'identity of new tuples',
    deciding(({ ids }) => ids.map(({ id }) => [id]).toSet().size === ids.size),
    PLAIN_KEY,
  ],
  ['iteration order', deciding(({ votes }) => votes.first() === 1), 'different orders'],
  ['the clock', deciding(() => Date.now()), 'Date.now'],
  ['a thrown write', deciding(({ lock }) => Object.assign(lock, { isHeld: true })), MUTATION],
  [
    'a caught write',
    deciding(({ lock }) => succeeds(() => Object.assign(lock, { isHeld: true }))),
    MUTATION,
  ],
  ['a caught write at the top', deciding((_, state) => succeeds(() => state.count++)), MUTATION],
  ['a caught push', deciding(({ queue }) => succeeds(() => queue.push(2))), MUTATION],
  ['a silent write', untyped('(data.ids.last().id = 2, data.ids.last().id === 2)'), MUTATION],
  [
    'a silent write that is returned',
    ({ lock }) => {
      Reflect.set(lock, 'isHeld', true);
      return { lock };
    },
    MUTATION,
  ],
  ['the length of a Set', untyped('data.votes.length > 1'), '"length" of a Set'],
  ['the size of an array', untyped('data.queue.size > 0'), '"size" of an array'],
  ['a method that is not called', untyped('data.votes.isEmpty'), 'without calling it'],
  [
    'a callback without return',
    untyped('data.votes.some((one) => { one > 0; })'),
    'returns nothing',
  ],
  ['the values of a Set', untyped('Object.values(data.votes).length === 2'), 'the internal fields'],
  ['a Set as a number', untyped('data.votes > 1'), 'as a number'],
  ['the name of a process', untyped("data.terms.get('peer-1')"), 'process ids, not names'],
  [
    'a callback without return that must find the second item',
    untyped('data.ids.findIndex((one, index) => { index > 0; }) === 1'),
    'returns nothing',
  ],
  [
    'a callback without return on a lazy sequence',
    untyped('data.votes.valueSeq().filter((one) => { one > 1; }).count() === 1'),
    'returns nothing',
  ],
  [
    'a method that is called in only one of two places',
    untyped('data.votes.isEmpty() || data.votes.isEmpty'),
    'without calling it',
  ],
  [
    'a mistake that another one hides',
    untyped("data.votes.length > 1 && data.events.has({ kind: 'shipped' })"),
    PLAIN_KEY,
  ],
];

function hidingState(): Slip {
  const seen: number[] = [];
  return deciding((_, { count }) => seen.push(count));
}

const WARNINGS: readonly (readonly [name: string, slip: Slip, code: string])[] = [
  ['an unknown field', untyped('state.cuont > 0'), 'unknown-field'],
  ['an unknown inner field', untyped('data.lock.isHold'), 'unknown-field'],
  ['deep equality', deciding(({ votes }) => isDeepStrictEqual(votes, Set([3]))), 'deep-equality'],
  [
    'a misspelt write',
    ({ lock }) => ({ lock: { ...lock, isHelt: !lock.isHeld } }),
    'misspelt-field',
  ],
  ['a misspelt write to a Record', untyped("data.lease.set('trem', 1)"), 'misspelt-field'],
  [
    'a discarded update',
    ({ votes }) => {
      votes.add(3);
      return { votes };
    },
    'discarded-result',
  ],
  ['hidden state', hidingState(), 'hidden-state'],
];

const MISUSE = ['misused-collection'];

/** The result is the same without the mistake, or there is none. */
export const HARMLESS: readonly (readonly [name: string, slip: Slip, codes: readonly string[]])[] =
  [
    [
      'a write that changes no result',
      untyped('(data.lock.isHeld = false), (() => { try { state.note = 1; } catch {} })()'),
      [],
    ],
    [
      'a plain key without an equal one',
      deciding(({ events }) => events.has({ kind: 'lost' })),
      [],
    ],
    [
      'a plain key that only saves work',
      ({ events }) => ({
        events: events.has({ kind: 'shipped' }) ? events : events.add(value({ kind: 'shipped' })),
      }),
      [],
    ],
    ['an optional field', untyped('data.lock.owner'), []],
    ['a length that decides nothing', untyped('data.votes.length > 9'), ['unknown-field']],
    ['a size that decides nothing', untyped('data.queue.size > 9'), ['unknown-field']],
    ['an uncalled method that decides nothing', untyped('data.votes.count > 9'), MISUSE],
    [
      'a test for a method',
      untyped("typeof data.votes.count === 'function' ? data.votes.count() : 0"),
      MISUSE,
    ],
    [
      'a callback without return that decides nothing',
      untyped('data.votes.filter((one) => { one > 0; }).size < 3'),
      MISUSE,
    ],
    [
      'a callback without return as the body of a loop',
      untyped('((sum) => (data.votes.some((one) => { sum += one; }), sum === 3))(0)'),
      MISUSE,
    ],
    [
      'values of a Set that decide nothing',
      untyped('Object.values(data.votes).length > 0'),
      MISUSE,
    ],
    ['a Set as a number that decides nothing', untyped('data.votes > 9'), MISUSE],
    ['a name that decides nothing', untyped("data.terms.get('peer-1') > 9"), MISUSE],
    ['identity in a Set that decides nothing', deciding(({ ids }) => ids.toSet().size > 0), []],
    [
      'identity as a shortcut',
      deciding(({ ids }) => ids.get(0) === ids.get(1) || ids.get(0)?.id === ids.get(1)?.id),
      [],
    ],
    ['a constant as a shortcut', deciding(({ mode }) => mode === IDLE || mode.kind === 'idle'), []],
    ['a new object without an equal one', deciding(({ ids }) => ids.includes({ id: 2 })), []],
    [
      'equal new objects that map keeps',
      deciding(({ votes }) => votes.map(() => ({ weight: 1 })).size === 2),
      [],
    ],
    ['an order that decides nothing', deciding(({ votes }) => votes.first(0) > 0), []],
    ['either size or length', untyped('data.votes.length ?? data.votes.size'), []],
    ['a test for freezing', deciding(({ lock }) => Object.isFrozen(lock)), []],
    [
      'a write to a copy',
      deciding(({ lock }) => Object.assign(structuredClone(lock), { isHeld: true })),
      [],
    ],
  ];

export async function warningsAfterPass(subject: Spec) {
  const result = await check(subject);
  expect(result.outcome).toBe('holds');
  expect(result.states).toBeGreaterThanOrEqual(5000);
  return warningsOf(result).map(({ code }) => code);
}

/** Declares the tests of the mistakes that have an effect. */
export function testMistakes(specWith: (slip: Slip) => Spec): void {
  test.each(ERRORS)('%s is an error', async (_, slip, message) => {
    await expect(check(specWith(slip))).rejects.toThrow(message);
  });

  test.each(WARNINGS)('%s gets a warning', async (_, slip, code) => {
    expect(await warningsAfterPass(specWith(slip))).toEqual([code]);
  });
}
