import { Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  atMostOverall,
  behaviour,
  forEach,
  invariant,
  reachable,
  type Spec,
  spec,
  system,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import type { EngineName } from '../../../checker/search/engine/result.ts';
import { fastEngine } from '../../../checker/search/fast-engine/index.ts';
import { searching } from '../../oracles/reference/agreement.ts';

// These tests call the engine itself, because the audit would hide its faults.
const explore = (one: Spec, engine: EngineName = 'auto') =>
  fastEngine.explore(configure(one), { ...searching('bfs'), engine });

test.each([3, 10])('a witness does not hide a violation (%i mails)', async (maxMails) => {
  const order = system({
    name: 'order',
    define: () =>
      behaviour(
        { outcome: 'open', charged: false, mails: 0 },
        {
          commit: ({ outcome }) => outcome === 'open' && { outcome: 'committed' },
          abort: ({ outcome }) => outcome === 'open' && { outcome: 'aborted' },
          charge: ({ outcome, charged }) => outcome !== 'open' && !charged && { charged: true },
          mail: ({ outcome, mails }) =>
            outcome === 'committed' && mails < maxMails && { mails: mails + 1 },
        },
      ),
  });
  const { decisions } = await explore(
    spec(order, {
      about: 'an aborted order is never charged',
      properties: [
        invariant('no charge', (s) => s.outcome !== 'aborted' || !s.charged),
        reachable('an order commits', (s) => s.outcome === 'committed'),
      ],
    }),
  );
  expect(decisions.map((one) => one.kind === 'found' && one.path.steps.length)).toEqual([2, 1]);
});

test('a bound still applies after a split collection gets a new key', async () => {
  const ids = Array.from({ length: 14 }, (_, id) => `update ${id}`);
  const feed = system({
    name: 'feed',
    define: () =>
      behaviour(
        { mode: 'new', sent: Set(['hello']) },
        {
          start: ({ mode }) => mode === 'new' && [{ mode: 'push' }, { mode: 'pull' }],
          send: forEach(ids, ({ mode, sent }, id) => mode !== 'new' && { sent: sent.add(id) }),
        },
      ),
  });
  const feedSpec = spec(feed, {
    about: 'at most five updates follow the greeting',
    properties: [invariant('the greeting stays', ({ sent }) => sent.has('hello'))],
    bounds: { sent: atMostOverall(6, ({ sent }) => sent.size) },
  });
  const subsets = 1 + 14 + 91 + 364 + 1001 + 2002;
  expect(await explore(feedSpec)).toMatchObject({ complete: true, states: 1 + 2 * subsets });
});

const voters = Array.from({ length: 8 }, (_, id) => id);

test('an action may push to an array that its own method named `of` returns', async () => {
  function sides() {
    const lists: number[][] = [[], []];
    return { of: (id: number) => lists[id % 2]! };
  }
  const poll = system({
    name: 'poll',
    define: () =>
      behaviour(
        { votes: Set<number>(), isClosed: false },
        {
          vote: forEach(voters, ({ votes, isClosed }, id) => !isClosed && { votes: votes.add(id) }),
          close: ({ votes }) => {
            const side = sides();
            votes.every((id) => side.of(id).push(id) > 0 || true);
            return side.of(0).length === 4 && { isClosed: true };
          },
        },
      ),
  });
  const pollSpec = spec(poll, {
    about: 'a poll closes when all even voters have voted',
    properties: [invariant('voter 0 has voted', (s) => !s.isClosed || s.votes.has(0))],
  });
  expect(await explore(pollSpec, 'plain')).toMatchObject({
    states: 2 ** 8 + 2 ** 4,
    decisions: [{ kind: 'nothing' }],
  });
});

test.each(['fast', 'plain'] as const)(
  'only a property that reads constants is vacuous, with --engine %s',
  async (engine) => {
    const poll = system({
      name: 'poll',
      define: () =>
        behaviour(
          { votes: Set<number>(), isClosed: false, winners: 0 },
          {
            vote: forEach(voters, (s, id) => !s.isClosed && { votes: s.votes.add(id) }),
            close: ({ votes }) => votes.size > 6 && { isClosed: true },
          },
        ),
    });
    const pollSpec = spec(poll, {
      about: 'a poll has one winner',
      properties: [
        invariant('at most one winner', ({ winners }) => winners <= 1),
        invariant('no stranger votes', ({ votes }) => !votes.has(99)),
        invariant('no negative voter', ({ votes }) => votes.every((id) => id >= 0)),
        invariant('no winner while open', (s) => s.isClosed || s.winners === 0),
      ],
    });
    const { decisions } = await explore(pollSpec, engine);
    expect(decisions).toEqual([
      { kind: 'nothing', readsConstants: true },
      { kind: 'nothing' },
      { kind: 'nothing' },
      { kind: 'nothing' },
    ]);
  },
);
