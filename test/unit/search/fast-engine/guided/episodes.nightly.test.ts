import { List } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  invariant,
  reachable,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { Episode, Heuristic } from '../../../../../checker/search/engine/strategies.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

const HEURISTIC: Heuristic = {
  features: ['processes'],
  ...{ perInput: 1, perFault: 1, perMessage: 8, dive: 6 },
};

/** A depth-first search in which episodes choose the next state, and which no breadth-first search replaces. */
const runSearch = (one: Spec, episodes: readonly Episode[], states = 1_000_000) =>
  checkConfiguration(
    configure(one),
    searching('dfs', { round: { kind: 'episodes', episodes }, limits: { states } }),
  );

const chains = spec(
  system({
    name: 'chains',
    define: () =>
      behaviour(
        [
          { chain: 1, at: 0 },
          { chain: 2, at: 0 },
        ],
        { next: ({ at }) => at < 100 && { at: at + 1 } },
      ),
  }),
  { about: 'has two chains of 101 states', properties: [invariant('ends', ({ at }) => at <= 100)] },
);

test('each episode starts again from all initial states, and the last one continues to the end', async () => {
  const episode = { heuristic: HEURISTIC, states: 30 };
  expect(await runSearch(chains, [episode, episode, episode])).toMatchObject({
    ...{ stopped: 'partial search exhausted', depth: 100 },
    ...{ states: 30 + 30 + 200, transitions: 28 + 30 + 200 },
  });
});

const { protocol, role, send, sendAll, step } = vocabulary<
  { readonly kind: 'entry' | 'ack'; readonly index: number },
  'leader' | 'follower'
>();

interface Leader {
  readonly index: number;
  readonly acks: number;
}

/** The leader sends the next entry once two of its three followers have acknowledged the last one. */
const replication = protocol({
  name: 'replication',
  roles: () => ({
    leader: {
      count: 1,
      role: role<Leader>({
        initial: ({ all }) =>
          step({ index: 0, acks: 0 }, sendAll(all('follower'), { kind: 'entry', index: 0 })),
        on: {
          ack({ index, acks }, message, { all }) {
            if (message.index !== index) return false;
            if (acks === 0) return step({ index, acks: 1 });
            const next = { kind: 'entry', index: index + 1 } as const;
            return step({ index: next.index, acks: 0 }, sendAll(all('follower'), next));
          },
        },
      }),
    },
    follower: {
      count: 3,
      role: role<List<number>>({
        initial: () => List(),
        on: {
          entry: (log, { from, index }) =>
            step(log.push(index), send(from, { kind: 'ack', index })),
        },
      }),
    },
  }),
});

const lagging = (entries: number) =>
  spec(replication, {
    about: 'a follower may lag behind by any number of entries',
    network: 'fifo',
    properties: [
      invariant('no follower lags far behind', ({ follower }) => {
        const sizes = follower.map(({ size }) => size);
        return sizes.max()! - sizes.min()! < entries;
      }),
    ],
  });

test('a dive that isolates a process leaves it behind, however costly its undelivered messages are', async () => {
  const outcomeOf = async (heuristic: Heuristic) =>
    (await runSearch(lagging(15), [{ heuristic, states: Infinity }], 2_000)).outcome;
  expect(await outcomeOf(HEURISTIC)).toBe('inconclusive');
  expect(await outcomeOf({ ...HEURISTIC, isolates: true })).toBe('violated');
});

const growing = protocol({
  name: 'growing',
  roles: () => ({
    follower: {
      count: 2,
      role: role<List<number>>({
        initial: () => List(),
        actions: { grow: (log) => step(log.push(0)) },
      }),
    },
    leader: { count: 0, role: role<number>({ initial: () => 0 }) },
  }),
});

test('a dive ends even if every step leads to something new', async () => {
  const growingSpec = spec(growing, {
    about: 'a dive could continue forever with either process',
    properties: [
      reachable('both have grown', ({ follower }) => follower.every(({ size }) => size > 1)),
    ],
  });
  const heuristic = { ...HEURISTIC, isolates: true };
  expect(await runSearch(growingSpec, [{ heuristic, states: Infinity }], 2_000)).toMatchObject({
    properties: [{ status: 'reached' }],
  });
});
