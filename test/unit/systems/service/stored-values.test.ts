import { List, Map, Record, Set } from 'immutable';
import { afterEach, expect, test, vi } from 'vitest';
import { input, logOf, reachable, spec, vocabulary } from '../../../../checker/index.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { type CoreOptions, coreOf } from '../../../../checker/systems/service/core-of.ts';

type Message = { readonly kind: 'hello'; readonly to?: string };

const { role, protocol, step, send, start } = vocabulary<Message, 'node', 'lease'>();

const FAULTS = { loss: 1, duplication: 1, crash: 1, restart: 1 };

/** A process that may be in any of some states. */
function processWith<Local>(states: readonly [Local, ...Local[]], options: CoreOptions = {}) {
  const model = protocol({
    name: 'states',
    roles: () => ({
      node: {
        count: 2,
        role: role<Local>({
          initial: () => states[0],
          durable: 'everything',
          actions: { become: () => input(states).map((state) => step(state)) },
        }),
      },
    }),
  });
  const anything = spec(model, {
    about: 'any state',
    properties: [reachable('there is a state', () => true)],
    faults: FAULTS,
  });
  return coreOf(model, anything, 'node', options);
}

/** What is stored in a database comes back as JSON. */
const stored = (form: unknown) => JSON.parse(JSON.stringify(form));

test.each([
  Number.POSITIVE_INFINITY,
  Number.NEGATIVE_INFINITY,
  Number.NaN,
  10n ** 20n,
  { best: Number.POSITIVE_INFINITY, offers: List([Number.NaN, 3n]) },
  Map([[Set([-1n]), Number.NaN]]),
])('%o is stored and read', (state) => {
  const { write, read } = processWith([state]);
  expect(read(stored(write(state)))).toEqual(state);
});

const Line = Record({ text: '', count: 0 }, 'Line');

test.each([
  ['a phase that was renamed', { at: 'paying' }],
  ['null', { at: null, lines: { '#array': [] } }],
  ['a field too many', { at: 'new', lines: { '#array': [] }, amount: 3 }],
  ['a form that only some states have', { at: 'done' }],
  ['another field of that form', { at: 'done', by: 'card' }],
])('a stored state may have %s', (_, form) => {
  const { read, write } = processWith<object>([
    { at: 'new', lines: [Line()] },
    { at: 'done', by: undefined },
    { at: 'done' },
  ]);
  expect(write(read(form))).toEqual(form);
});

test.each([
  ['a number for a text', { at: 7, lines: { '#array': [] } }],
  ['one inside a collection', { at: 'new', lines: { '#array': [{ '#record': 'Line', text: 7 }] } }],
  ['a text for an array', { at: 'new', lines: 'none' }],
  ['no object', 'new'],
  ['too little', { lines: { '#array': [] } }],
])('a stored state is rejected with %s', (_, form) => {
  const { read } = processWith<object>([{ at: 'new', lines: [Line({ text: 'a cup' })] }]);
  expect(() => read(form)).toThrowErrorMatchingSnapshot();
});

test('a stored Record is known by its fields if its type had another name', () => {
  const Other = Record({ text: '' }, 'Other');
  const { read } = processWith([List([Line({ text: 'a cup' }), Other()])]);
  expect(read([{ '#record': '$i', count: 2, text: 'a cup' }])).toEqual(
    List([Line({ count: 2, text: 'a cup' })]),
  );
  expect(() => read([{ '#record': '$i', size: 2 }])).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: the type of the Record $i is unknown, because the initial state contains no instance of it. Declare it with records: [$i].]`,
  );
});

const leases = protocol({
  name: 'leases',
  roles: () => ({
    node: {
      count: 3,
      role: role<'idle' | 'holds' | 'late'>({
        initial: () => 'idle',
        actions: {
          take: (_, { peers }) =>
            input(peers).map((to) =>
              step('holds', [start('lease', 3), send(to, { kind: 'hello' })]),
            ),
        },
        timers: { lease: (at) => step(at === 'holds' ? 'idle' : 'late') },
        on: { hello: () => [] },
      }),
    },
  }),
});

const specOf = (environment: object) =>
  spec(leases, {
    about: 'leases end in a crash',
    properties: [reachable('a lease is held', ({ node }) => node.some((at) => at === 'holds'))],
    faults: FAULTS,
    ...environment,
  });

test('a restart stops the timers that a crash stops, also if the caller names none', () => {
  const node = coreOf(leases, specOf({}), 'node');
  expect(node.steps('holds', { restarts: true })).toMatchObject([
    { next: 'idle', timers: [{ timer: 'lease', ticks: null }] },
  ]);
});

test('external input may be a process, also in the log', () => {
  const log = logOf(leases, specOf({}), {
    state: { node: (at) => ({ at }) },
    message: ({ kind }, { to }) => ({ kind, to }),
  });
  const node = coreOf(leases, specOf({}), 'node', { log });
  const [taken] = node.steps('idle', { act: 'take', input: { '#id': 'node-3' } });
  expect(taken?.sent).toMatchObject([{ to: 'node-3' }]);
  const { result: explanation } = validateLog(log, stored(taken?.lines));
  expect(explanation).toMatchObject({ matched: 1, mismatches: [] });
  expect(() =>
    node.steps('idle', { act: 'take', input: { '#id': 'node-9' } }),
  ).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: There is no process named "node-9". Did you mean node-1?]`,
  );
});

const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
afterEach(() => void warn.mockClear());

test.each([
  ['overtaking', { network: 'fifo' }],
  ['outliving', { connections: 'all' }],
] as const)('a spec that was never checked with %s gives a warning', (fault, environment) => {
  coreOf(leases, specOf(environment), 'node', { never: [fault] });
  expect(warn).not.toHaveBeenCalled();
  coreOf(leases, specOf(environment), 'node');
  expect(warn.mock.calls).toMatchSnapshot();
});

test('there is no warning if one scope allows the faults that others lack', () => {
  const scopes = { ordered: {}, unordered: { network: 'unordered' } };
  coreOf(leases, specOf({ network: 'fifo', scopes }), 'node');
  coreOf(leases, specOf({}), 'node');
  expect(warn).not.toHaveBeenCalled();
});
