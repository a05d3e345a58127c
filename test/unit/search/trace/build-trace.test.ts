import { expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { Transition } from '../../../../checker/search/semantics/transition.ts';
import {
  replayPath,
  traceOf,
  traceOfExecution,
} from '../../../../checker/search/trace/build-trace.ts';
import { searchPathOf } from '../../../../checker/search/trace/execution.ts';
import type { SearchPath } from '../../../../checker/search/trace/trace.ts';
import { gossipSpec } from './gossip.ts';
import { lockSpec } from './lock-server.ts';
import { ping, pingsSpec } from './pings.ts';
import { along, walk } from './walk.ts';

const finding = { name: 'somebody is inside', kind: 'reachable', reason: 'x' } as const;

const pathAlong = (...way: Parameters<typeof along>): SearchPath => searchPathOf(along(...way));

const ask: Transition = { kind: 'act', process: 'client-1', action: 'ask' };
const acquire = { process: 'server', from: 'client-1', message: { kind: 'acquire' } } as const;

test('each step has its changes and messages, and the step that sent the received message', () => {
  const configuration = configure(lockSpec, { set: { duplication: 1 } });
  const path = pathAlong(configuration, [
    ask,
    { kind: 'duplication', ...acquire },
    { kind: 'deliver', ...acquire },
    { kind: 'deliver', ...acquire },
  ]);
  const { steps } = traceOf(configuration, path, finding);
  expect(steps.map(({ changed }) => Object.keys(changed))).toEqual([
    ['client-1'],
    ['faults'],
    ['server'],
    ['server'],
  ]);
  expect(steps.map(({ sent }) => sent.length)).toEqual([1, 0, 1, 0]);
  // The oldest copy is received first; the other one counts as sent by the duplication.
  expect(steps.map(({ sentAt }) => sentAt)).toEqual([undefined, 1, 1, 2]);
});

test('a step that the model cannot take is named', () => {
  const configuration = configure(lockSpec);
  const { initial, steps } = pathAlong(configuration, [ask, { kind: 'deliver', ...acquire }]);
  const impossible = { initial, steps: steps.slice(1) };
  expect(() => traceOf(configuration, impossible, finding)).toThrowErrorMatchingInlineSnapshot(
    `
    [ModelError: lock-server: step 1 (server: receives acquire from client-1) of a trace could not be replayed: it is not possible, because server can do nothing.
    There are two possible causes. The model may be impure: look for hidden mutable state, such as a variable, a cache or a clock, and for objects that are compared with ===. Otherwise this is a bug in Holds, so please report it as docs/contributing.md in the folder of Holds describes. To check a small scope without the fast engine, add --engine reference, or in a test the option engine: "reference".]
  `,
  );
});

test('a step that leads to another state is named', () => {
  const configuration = configure(lockSpec);
  const { initial } = pathAlong(configuration, []);
  const wrong = { initial, steps: [{ transition: ask, state: initial }] };
  expect(() => traceOf(configuration, wrong, finding)).toThrowErrorMatchingInlineSnapshot(
    `
    [ModelError: lock-server: step 1 (client-1: ask) of a trace could not be replayed: the model now produces a different state than it did during the search.
      from: {server {queue [], token 0}, client-1 {at idle, token 0}, client-2 {at idle, token 0}, network [], faults {loss 0, duplication 0, crash 0, restart 0}, history {}}
      found: {server {queue [], token 0}, client-1 {at idle, token 0}, client-2 {at idle, token 0}, network [], faults {loss 0, duplication 0, crash 0, restart 0}, history {}}
      now: {server {queue [], token 0}, client-1 {at waiting, token 0}, client-2 {at idle, token 0}, network [{from client-1, to server, message {kind acquire}}], faults {loss 0, duplication 0, crash 0, restart 0}, history {}}
    There are two possible causes. The model may be impure: look for hidden mutable state, such as a variable, a cache or a clock, and for objects that are compared with ===. Otherwise this is a bug in Holds, so please report it as docs/contributing.md in the folder of Holds describes. To check a small scope without the fast engine, add --engine reference, or in a test the option engine: "reference".]
  `,
  );
  expect(() =>
    traceOf(configuration, { initial: {}, steps: [] }, finding),
  ).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: lock-server: a trace starts in a state that is not an initial state.]`,
  );
});

test('if equal forms hide the order of a channel, later steps determine it', () => {
  const configuration = configure(pingsSpec);
  const lost: Transition = { kind: 'loss', process: 'receiver', from: 'sender', message: ping };
  const taken: Transition = { ...lost, kind: 'deliver' };
  const sent: readonly Transition[] = ['ping', 'pong', 'ping'].map((action) => ({
    kind: 'act',
    process: 'sender',
    action,
  }));
  // The last one of ping, pong, ping must be the lost one, since a ping is received next.
  const path = pathAlong(configuration, [...sent, lost, taken], [0, 0, 0, 1, 0]);
  const { steps } = traceOf(configuration, path, finding);
  expect(steps.map(({ sentAt }) => sentAt)).toEqual([undefined, undefined, undefined, 3, 1]);
});

test('a path is followed by the execution that it came from', () => {
  const configuration = configure(gossipSpec, { set: { nodes: 3 } });
  const run = walk(configuration, [9, 4, 7, 1, 8, 3, 12, 5, 5, 16, 2]);
  const [followed] = replayPath(configuration, searchPathOf(run));
  expect(followed && traceOfExecution(configuration, followed, finding)).toEqual(
    traceOfExecution(configuration, run, finding),
  );
});
