import { List, Map } from 'immutable';
import { describe, expect, test } from 'vitest';
import { type ProcessId, processes } from '../../../../checker/index.ts';
import { because } from '../../../../checker/language/property/because.ts';
import type { Predicate } from '../../../../checker/language/property/property.ts';
import {
  findViolation,
  findWitness,
  reasonOf,
} from '../../../../checker/search/semantics/evaluate-predicate.ts';
import type { StateView } from '../../../../checker/search/semantics/state-view.ts';

const [one, two, three] = processes('server', 3);
const terms = [one, two, three].map((id, index) => [id!, { term: index === 2 ? 1 : 2 }] as const);

const state: StateView = {
  view: { server: Map(terms) },
  world: { history: 7 },
  inFlight: [],
  locals: (role) => (role === 'server' ? terms : []),
  processSummaries: () => [],
};

const termOf = (local: unknown): number => (local as { term: number }).term;

const pair = (holds: Extract<Predicate, { type: 'pair' }>['holds']): Predicate => ({
  type: 'pair',
  role: 'server',
  holds,
});

test('names the first pair for which a predicate fails, with the reason', () => {
  const predicate = pair(
    (a, b) => termOf(a) !== termOf(b) || because(`both lead term ${termOf(a)}`),
  );
  expect(findViolation(predicate, { state })).toBe('server-1 and server-2: both lead term 2');
});

test('gives the states of the pair if the predicate has no reason', () => {
  expect(
    findViolation(
      pair((a, b) => termOf(a) >= termOf(b)),
      { state },
    ),
  ).toBe('server-3 {term 1} and server-1 {term 2}');
});

test('gives no reason for a predicate that holds', () => {
  expect(
    findViolation(
      pair((_, __, { first, second }) => first !== second),
      { state },
    ),
  ).toBeUndefined();
});

test('names the process for which a witness is true', () => {
  const predicate: Predicate = {
    type: 'each',
    role: 'server',
    holds: (local, { self }) => termOf(local) === 2 && self !== one,
  };
  expect(findWitness(predicate, { state })).toBe('server-2 {term 2}');
  expect(findViolation(predicate, { state })).toBe('server-1 {term 2}');
});

test('calls a predicate over the state with its view and world', () => {
  const predicate: Predicate = {
    type: 'state',
    holds: (view, world) => view === state.view && world === state.world && because('never again'),
  };
  expect(findViolation(predicate, { state })).toBe('never again');
  const servers = 'server-1 {term 2}, server-2 {term 2}, server-3 {term 1}';
  expect(findViolation({ type: 'state', holds: () => false }, { state })).toBe(
    `the condition is false with ${servers}`,
  );
  expect(findWitness({ type: 'state', holds: () => true }, { state })).toBe(
    `the condition is true with ${servers}`,
  );
});

test('shows the parts of the state that a predicate has read', () => {
  const reads = (...names: string[]): Predicate => ({
    type: 'state',
    holds: (view) => names.every((name) => Reflect.get(Object(view), name) === name),
  });
  expect(findViolation(reads('server'), { state })).toBe(
    'the condition is false with server-1 {term 2}, server-2 {term 2}, server-3 {term 1}',
  );
  const row = { served: 3, row: { tokens: 0 }, log: 'long '.repeat(50) };
  const plain = { ...state, view: row, locals: () => [] };
  expect(findViolation(reads('served'), { state: plain })).toBe(
    'the condition is false with served 3',
  );
  expect(findViolation(reads('log'), { state: plain })).toBe(
    `the condition is false with log "${'long '.repeat(47)}lon…`,
  );
  expect(findViolation({ type: 'state', holds: () => false }, { state: plain })).toMatch(
    /^the condition is false with served 3, row \{tokens 0\}, log "long .*…$/,
  );
});

describe('of a long state', () => {
  const entry = (index: number) => ({ term: 1, command: 'transfer', client: `c${index}` });
  const logOf = (length: number) => List(Array.from({ length }, (_, index) => entry(index)));
  type Server = { readonly log: List<object>; readonly commit: number; readonly votes: string };
  const servers = [9, 0, 12].map(
    (length, index) =>
      [
        [one, two, three][index]!,
        { log: logOf(length), commit: 0, votes: 'x'.repeat(99) },
      ] as const,
  );
  const long: StateView = {
    ...state,
    view: { server: Map(servers) },
    world: { history: { writes: logOf(8), reads: 2 }, isUp: () => true },
    locals: () => servers,
  };

  test('only the fields are shown that a predicate reads, shortened', () => {
    const each: Predicate = {
      type: 'each',
      role: 'server',
      holds: (local) => (local as Server).log.size < 9,
    };
    expect(findViolation(each, { state: long })).toBe(
      'server-1 {log [9 entries, the last {term 1, command transfer, client c8}]}',
    );
  });

  test('only the processes are shown that a predicate looks at', () => {
    const all: Predicate = {
      type: 'state',
      holds: (view) =>
        (view as { server: Map<ProcessId, Server> }).server.every(({ commit, log }) =>
          [commit === 0, log.size < 12].every(Boolean),
        ),
    };
    expect(findViolation(all, { state: long })).toBe(
      'the condition is false with server-1 {log [9 entries, the last {term 1, command transfer, client c8}], commit 0}, server-2 {log [], commit 0}, server-3 {log [12 entries, the last {term 1, command transfer, client c11}], commit 0}',
    );
  });

  test('the history is shown if the predicate reads it', () => {
    const reads: Predicate = {
      type: 'each',
      role: 'server',
      holds: (local, { world }) =>
        (local as Server).commit === (world as { history: { reads: number } }).history.reads,
    };
    expect(findViolation(reads, { state: long })).toBe('server-1 {commit 0}, history {reads 2}');
  });
});

test('calls a predicate over steps only for steps of its role', () => {
  const predicate: Predicate = {
    type: 'step',
    role: 'server',
    holds: (before, after) => termOf(before) <= termOf(after),
  };
  const step = { self: two!, kind: 'crash', before: { term: 2 }, after: { term: 0 } } as const;
  expect(findViolation(predicate, { state, step: { ...step, role: 'server' } })).toBe(
    'server-2: term 2 → 0',
  );
  expect(findViolation(predicate, { state, step: { ...step, role: 'client' } })).toBeUndefined();
  expect(findViolation(predicate, { state })).toBeUndefined();
  expect(findViolation({ type: 'transition', holds: () => false }, { state })).toBeUndefined();
  const counter = { ...state, locals: () => [] };
  const after = { ...counter, view: { served: 2, refills: 1 } };
  const before = { ...counter, view: { served: 3, refills: 1 } };
  const rises: Predicate = {
    type: 'transition',
    holds: (old, now) => (old as { served: number }).served <= (now as { served: number }).served,
  };
  expect(findViolation(rises, { state: after, before })).toBe(
    'the condition is false with served 3, then served 2',
  );
});

test('the reason of a deadlock names the process that is not done, and says what each one waits for', () => {
  const predicate: Predicate = {
    type: 'each',
    role: 'server',
    holds: (local) => termOf(local) === 2,
  };
  const processSummaries = () => [
    { process: one!, status: 'up', messageKinds: ['vote', 'append'] } as const,
    { process: two!, status: 'down', messageKinds: ['vote'] } as const,
    { process: three!, status: 'up', messageKinds: ['vote', 'append'] } as const,
  ];
  expect(
    reasonOf({ kind: 'deadlock-free', predicate }, { state: { ...state, processSummaries } }),
  ).toBe(
    'deadlock: only faults are possible, and the state is not final: server-3 {term 1}; server-1, server-3: waiting for vote or append; server-2: down',
  );
});
