import { expect, test } from 'vitest';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { coreOf } from '../../../../checker/systems/service/core-of.ts';
import { Entry, raft } from '../../../../models/raft.ts';
import { sagaOrchestration } from '../../../../models/saga-orchestration.ts';
import { raftSpec } from '../../../../specs/raft.ts';
import { sagaOrchestrationSpec } from '../../../../specs/saga-orchestration.ts';
import { allSpecs } from '../../../support/all-specs.ts';
import { runServices } from './run-services.ts';

test.each([
  ...['raft', 'two-phase-commit', 'redis-lock', 'redlock', 'bank-transfer', 'fencing', 'bully'],
  ...['saga-orchestration', 'saga-choreography', 'heartbeat-detector'],
  ...['read-repair', 'anti-entropy'],
])('services that run %s do what the model does', (name) => {
  const spec = allSpecs.find((one) => one.name === name)!;
  const { log, lines } = runServices(spec, 400, { records: [Entry] });
  const { result: explanation } = validateLog(
    log,
    lines.map((line) => JSON.parse(line)),
  );
  expect(lines.length).toBeGreaterThan(5);
  expect(explanation).toMatchObject({ matched: lines.length, mismatches: [] });
  const restarts = lines.some((line) => line.includes('"restarts":true'));
  expect(restarts).toBe(!['read-repair', 'anti-entropy'].includes(name));
});

const saga = coreOf(sagaOrchestration, sagaOrchestrationSpec, 'orchestrator', {
  set: { orders: 1 },
});
const order = { '#id': 'customer' };
const placed = saga.steps(saga.first.next, {
  receives: { kind: 'placeOrder' },
  from: 'customer',
})[0]!;

test('a step has the next state, and messages as JSON', () => {
  expect(placed.sent).toEqual([
    { from: 'orchestrator', to: 'order', message: { kind: 'attempt', order } },
  ]);
  const stored = JSON.parse(JSON.stringify(saga.write(placed.next)));
  expect(saga.read(stored)).toEqual(placed.next);
  expect(saga.steps(placed.next, { receives: { kind: 'done', order }, from: 'payment' })).toEqual(
    [],
  );
});

test('types reject a message of another protocol', () => {
  const receive = () =>
    saga.steps(placed.next, {
      // @ts-expect-error It is a message of Raft.
      receives: { kind: 'requestVote' },
      from: 'order',
    });
  expect(receive).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: There is no message to orchestrator named "requestVote". Choose from: placeOrder, done, refused, undone.]`,
  );
});

/** A message as `JSON.parse` returns it. */
const received = (message: unknown, from: string) => {
  const receives: ReturnType<typeof JSON.parse> = message;
  return () => saga.steps(placed.next, { receives, from });
};

test.each([
  ['a kind that nobody sends or handles', { kind: 'atempt', order }, 'order'],
  ['a field of another type', { kind: 'done', order: 'customer' }, 'order'],
  ['an unknown id', { kind: 'done', order: { '#id': 'customer-9' } }, 'order'],
  ['an unknown sender', { kind: 'done', order }, 'mallory'],
  ['no message', null, 'order'],
])('%s is rejected by name', (_, message, from) => {
  expect(received(message, from)).toThrowErrorMatchingSnapshot();
});

test('a message may have other fields than in the sample of the model', () => {
  const usual = received({ kind: 'done', order }, 'order')();
  expect(usual).toHaveLength(1);
  const more = { kind: 'done', order, amount: 3, constructor: [], note: null };
  expect(received(more, 'order')()).toEqual(usual);
  expect(received({ kind: 'done', order: null }, 'order')()).toEqual([]);
  expect(received({ kind: 'done' }, 'order')()).toEqual([]);
});

test('a message for another role has no effect', () => {
  expect(received({ kind: 'attempt', order }, 'order')()).toEqual([]);
});

test('faults that no scope allows are rejected', () => {
  expect(() =>
    coreOf(sagaOrchestration, sagaOrchestrationSpec, 'customer'),
  ).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: saga-orchestration was never checked with crash, restart for role customer, although any service must expect such faults. Add a scope that allows them. If they cannot happen in your service, declare that with never: ['crash', 'restart'].]`,
  );
  expect(() => coreOf(sagaOrchestration, raftSpec, 'customer')).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: coreOf: raft is a spec of raft, not of saga-orchestration.]`,
  );
});

test('parameters that bound a search do not bound a service', () => {
  const server = coreOf(raft, raftSpec, 'server', {
    set: { servers: 9 },
    self: 'server-9',
    records: [Entry],
  });
  expect(server.steps(server.first.next, { act: 'timeout' })[0]?.sent).toHaveLength(8);
});

test('a state of an older model is read, or rejected with its missing fields', () => {
  const server = coreOf(raft, raftSpec, 'server', { records: [Entry] });
  const { commitIndex, ...older } = Object(server.write(server.first.next));
  expect(server.read(older)).toEqual(server.first.next);
  expect(server.read({ ...older, commitIndex, leader: null })).toEqual(server.first.next);
  expect(() => server.read({ ...older, leader: null })).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: a stored Server has the field "leader", which the model does not have, but no "commitIndex". If the field was renamed, rename it in the stored data. Otherwise, remove it from the stored data.]`,
  );
  expect(() => server.read({ ...older, votedFor: 7 })).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: state of server.votedFor is a number, but in the model it is a process id.]`,
  );
  expect(() => saga.read({})).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: saga-orchestration: the stored state lacks these fields: sagas. Either an older model wrote it, or it was only partly saved. Add them before reading it.]`,
  );
});

test('an action without its input is rejected', () => {
  const server = coreOf(raft, raftSpec, 'server', { set: { servers: 1 } });
  const [leader] = server.steps(server.first.next, { act: 'timeout' });
  expect(() =>
    server.steps(leader!.next, { act: 'clientRequest' }),
  ).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: clientRequest requires external input: { act: 'clientRequest', input: … }.]`,
  );
  const [written] = server.steps(leader!.next, { act: 'clientRequest', input: 'x = 5' });
  expect(written?.next.log.last()?.command).toBe('x = 5');
});
