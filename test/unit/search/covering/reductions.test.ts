import { expect, test } from 'vitest';
import {
  atMostOverall,
  observe,
  type ProcessId,
  reachable,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { permutationsOf } from '../../../../checker/language/values/combinations.ts';
import type { tuning } from '../../../../checker/search/covering/tuning.ts';
import { differencesFrom, withTuning } from '../../../oracles/fuzz/any-network/compare.ts';
import { unreducedSearch } from '../../../oracles/fuzz/any-network/unreduced.ts';

// Random protocols seldom have these patterns.

type Message = { readonly kind: 'ask' | 'reply'; readonly about: string };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'one' | 'other'>();

function expectViews(one: Spec, count: number, settings: Partial<typeof tuning> = {}): void {
  const configuration = configure(one);
  const expected = unreducedSearch(configuration, 100)!;
  expect(expected.views.size).toBe(count);
  expect(
    withTuning({ shallow: 0, unguessed: 1, ...settings }, () =>
      differencesFrom(expected, configuration, true),
    ),
  ).toEqual([]);
}

const definition = { about: 'a pattern', properties: [], network: 'any' } as const;

const once = role<boolean>({
  initial: () => false,
  durable: 'everything',
  actions: { act: (done) => !done && step(true) },
});
const pair = protocol({
  name: 'pair',
  roles: () => ({ one: { count: 1, role: once }, other: { count: 1, role: once } }),
});

test('requests that differ only in the replies that they cause are not equivalent', () => {
  const one = role<string>({
    initial: () => '',
    actions: {
      ask: (at, { all }) =>
        at === '' &&
        ['x', 'y'].map((about) => step(about, sendAll(all('other'), { kind: 'ask', about }))),
    },
    on: { reply: (at, { about }) => at.length === 1 && step(at + about) },
  });
  const other = role<boolean>({
    initial: () => false,
    on: {
      ask: (done, { from, about }) => !done && step(true, send(from, { kind: 'reply', about })),
    },
  });
  const roles = { one: { count: 1, role: one }, other: { count: 1, role: other } };
  // The start, and for each request: sent, served and replied to.
  expectViews(spec(protocol({ name: 'echo', roles: () => roles }), definition), 1 + 2 * 3);
});

test('an event that leaves the history unchanged is not silent if a later one can undo it', () => {
  const model = observe(pair, {
    initial: { seen: 'one' },
    note: { one: () => 'one', other: () => 'other' },
    record: (_, seen: string) => ({ seen }),
  });
  // Once both have acted, either may have been the last.
  expectViews(spec(model, definition), 3 + 2);
});

test('a request to a symmetric process is spent only by the reply of that very process', () => {
  const ask = (queue: readonly ProcessId[]) =>
    step(queue, sendAll(queue.slice(0, 1), { kind: 'ask', about: '' }));
  const one = role<readonly ProcessId[] | null>({
    initial: () => null,
    actions: {
      start: (queue, { all }) => queue === null && permutationsOf([...all('other')]).map(ask),
    },
    on: { reply: (queue, { from }) => queue?.[0] === from && ask(queue.slice(1)) },
  });
  const other = role<boolean>({
    initial: () => false,
    actions: { wake: (isAwake) => !isAwake && step(true) },
    on: {
      ask: (isAwake, { from, about }) =>
        isAwake && step(true, send(from, { kind: 'reply', about })),
    },
  });
  const roles = { one: { count: 1, role: one }, other: { count: 3, symmetric: true, role: other } };
  // The start, and the queues of each length. A process that has not replied may still sleep.
  expectViews(
    spec(protocol({ name: 'poll', roles: () => roles }), definition),
    8 + 6 * 8 + 6 * 4 + 3 * 2 + 1,
  );
});

test('a state whose closure was cut is expanded, although an earlier product contains it', () => {
  // The start leaves out the step from 2 to 3, since that is silent after the same message has been sent on the way to 1. But the closure
  // of 1 is cut after 2, and so lies within that of the start.
  const one = role<number>({
    initial: () => 0,
    actions: {
      skip: (at) => at < 2 && [step(1), step(2)],
      ask: (at, { self }) => at % 2 === 0 && step(at + 1, send(self, { kind: 'ask', about: '' })),
    },
    on: { ask: (at) => at === 0 && step(1) },
  });
  const roles = { one: { count: 1, role: one }, other: { count: 0, role: one } };
  expectViews(spec(protocol({ name: 'cut', roles: () => roles }), definition), 4, {
    silentDepth: 1,
  });
});

test.each([1, 2, 3, 4])(
  'two products do not leave a state to each other, under a guess after %i expansions',
  (unguessed) => {
    // Each of two peers sends x and then y to the other, which reacts only before its own first step. If one of them has both from the
    // dealer, the steps of the other are silent. A guess from the trial does not know that a finished peer ignores them too. So the state
    // in which the first has finished gets too small a product, which lies within that of the opposite deal.
    const ask = (to: ProcessId, about: string) => send(to, { kind: 'ask', about });
    const dealer = role<string>({
      initial: () => 'idle',
      actions: {
        deal: (at, { all }) => {
          const start = sendAll(all('other'), { kind: 'reply', about: '' });
          return (
            at === 'idle' && [
              ...all('other').map((to) => step('dealt', start, ask(to, 'x'), ask(to, 'y'))),
              step('trial', start, sendAll(all('other'), { kind: 'reply', about: 'quietly' })),
            ]
          );
        },
      },
    });
    const peer = role<string>({
      initial: () => 'idle',
      actions: {
        finish: (at, { peers }) =>
          at === 'started' && step('finished', sendAll(peers, { kind: 'ask', about: 'y' })),
      },
      on: {
        reply: (at, { about }, { peers }) =>
          at === 'idle' &&
          step('started', sendAll(about === 'quietly' ? [] : peers, { kind: 'ask', about: 'x' })),
        ask: (at, { about }) => at === 'idle' && step(about),
      },
    });
    const roles = { one: { count: 1, role: dealer }, other: { count: 2, role: peer } };
    expectViews(spec(protocol({ name: 'deal', roles: () => roles }), definition), 37, {
      unguessed,
      idleWalks: 0,
    });
  },
);

test('the search restarts if a property reads isUp only in its last state', () => {
  const downAtLast = spec(pair, {
    ...definition,
    faults: { crash: 'unlimited', restart: 'unlimited' },
    properties: [
      reachable('down at last', ({ one }, { isUp }) => one.some((done, id) => done && !isUp(id))),
    ],
  });
  expectViews(downAtLast, 4, { unguessed: 200 });
});

test('the search restarts if a bound reads a local state only after an event', () => {
  const model = observe(pair, {
    initial: { seen: 'nothing' },
    note: { other: () => true },
    record: () => ({ seen: 'event' }),
  });
  // The event is allowed only after a silent step of the first process.
  const ordered = spec(model, {
    ...definition,
    bounds: {
      early: atMostOverall(0, (state, { history }) =>
        Number(history.seen === 'event' && state.one.includes(false)),
      ),
    },
  });
  expectViews(ordered, 3, { unguessed: 200 });
});

test('a state that has used a fault does not subsume one that has not', () => {
  const ask = (about: number) => send('other', { kind: 'ask', about: `${about}` });
  // A crash is the short way to 4, and only a crash leads on from there.
  const one = role<number>({
    initial: () => 0,
    durable: 'everything',
    actions: { walk: (at) => at < 4 && step(at + 1, ask(at)) },
    recover: (at) => (at === 0 ? step(4, [0, 1, 2, 3].map(ask)) : at === 4 && step(5)),
  });
  const other = role<boolean>({ initial: () => false, on: { ask: () => false } });
  const roles = { one: { count: 1, role: one }, other: { count: 1, role: other } };
  const shortcut = spec(protocol({ name: 'shortcut', roles: () => roles }), {
    ...definition,
    faults: { crash: 1, restart: 1 },
    crashing: ['one'],
  });
  expectViews(shortcut, 6, { unguessed: 200 });
});
