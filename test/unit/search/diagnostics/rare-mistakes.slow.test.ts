/** Each detector of a mistake that can cause a wrong pass must find it in one late state of 5,000. */

import { isDeepStrictEqual } from 'node:util';
import { List, Map, Record, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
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
interface State {
  count: number;
  readonly data: Data | null;
}

/** Returns the fields of the data that change. */
type Slip = (data: Data, state: State) => Partial<Data>;

const LATE = 4321;
const LAST = 4999;
const stateAt = (count: number): State => ({ count, data: count === LATE ? lateData() : null });
/** Long strides keep the paths short. */
const nextStates = ({ count }: State) =>
  [count + 1, count + 100].filter((next) => next <= LAST).map(stateAt);
const afterSlip = (data: Data): State => ({ count: LAST + 1, data });

type Ping = { kind: 'ping'; number: number };
const { role, protocol, step, send } = vocabulary<Ping, 'node'>();
type Node = Parameters<typeof role<State>>[0];
type Action = NonNullable<Node['actions']>[string];

function protocolWith(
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

const MODELS = {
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
function untyped(expression: string): Slip {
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

/** The result is the same without the mistake, or there is none. */
const HARMLESS: readonly (readonly [name: string, slip: Slip, codes: readonly string[]])[] = [
  [
    'a write that changes no result',
    untyped('(data.lock.isHeld = false), (() => { try { state.note = 1; } catch {} })()'),
    [],
  ],
  ['a plain key without an equal one', deciding(({ events }) => events.has({ kind: 'lost' })), []],
  [
    'a plain key that only saves work',
    ({ events }) => ({
      events: events.has({ kind: 'shipped' }) ? events : events.add(value({ kind: 'shipped' })),
    }),
    [],
  ],
  ['an optional field', untyped('data.lock.owner'), []],
  ['a length that decides nothing', untyped('data.votes.length > 9'), ['unknown-field']],
  ['either size or length', untyped('data.votes.length ?? data.votes.size'), []],
  ['a test for freezing', deciding(({ lock }) => Object.isFrozen(lock)), []],
  [
    'a write to a copy',
    deciding(({ lock }) => Object.assign(structuredClone(lock), { isHeld: true })),
    [],
  ],
];

async function warningsAfterPass(subject: Spec) {
  const result = await check(subject);
  expect(result.outcome).toBe('holds');
  expect(result.states).toBeGreaterThanOrEqual(5000);
  return warningsOf(result).map(({ code }) => code);
}

describe.each(Object.entries(MODELS))('in a %s', (kind, specWith) => {
  test.each(ERRORS)('%s is an error', async (_, slip, message) => {
    await expect(check(specWith(slip))).rejects.toThrow(message);
  });

  test.each(WARNINGS)('%s gets a warning', async (_, slip, code) => {
    expect(await warningsAfterPass(specWith(slip))).toEqual([code]);
  });

  // The searches of the protocol take three times as long.
  const tags = kind === 'protocol' ? ['full'] : [];
  test.each(HARMLESS)('%s still passes', { tags }, async (_, slip, codes) => {
    expect(await warningsAfterPass(specWith(slip))).toEqual(codes);
  });
});

const totalOf = new Function('message', 'return message.total;');
const PING: Ping = { kind: 'ping', number: 1 };

test.each([
  [
    'unused-step',
    protocolWith((data) => {
      step(stateAt(0));
      return step(afterSlip(data));
    }),
  ],
  [
    'unsent-message',
    protocolWith((data, _, { self }) => {
      send(self, PING);
      return step(afterSlip(data));
    }),
  ],
  [
    'unknown-message-field',
    protocolWith((data, _, { self }) => step(afterSlip(data), send(self, PING)), {
      ping: (me, message) => step({ ...me, count: totalOf(message) ?? LAST }),
    }),
  ],
])('in a protocol, which alone has messages and steps, %s is found', async (code, subject) => {
  expect(await warningsAfterPass(subject)).toContain(code);
});
