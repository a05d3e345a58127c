import { List, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  each,
  invariant,
  observe,
  onePer,
  type ProcessId,
  remember,
  spec,
} from '../../../../checker/index.ts';
import { subjectsOf } from './subjects.ts';
import { checked, ENGINES, protocol, role, step, workers } from './workers.ts';

const Run = Record({ job: '', by: '' });

test.each(ENGINES)('engine %s: onePer whose key has every part of a fact', async (engine) => {
  const observed = remember(workers, {
    facts: {
      ids: Set<ProcessId>(),
      runs: Set<{ readonly job: string; readonly by: ProcessId }>(),
      records: Set<Record<{ job: string; by: string }>>(),
    },
    by: {
      worker: (_, at, self) =>
        at === 'ran'
          ? {
              ids: self,
              runs: { job: `${self}!`, by: self },
              records: Run({ job: 'a', by: `${self}` }),
            }
          : {},
    },
  });
  const of = spec(observed, {
    about: '',
    faults: { crash: 1, restart: 1 },
    properties: [
      invariant('ids', (_, { history }) => onePer(history.ids, (one) => one)),
      invariant('a list', (_, { history }) => onePer(history.runs, ({ job, by }) => [by, job])),
      invariant('a text', (_, { history }) =>
        onePer([...history.runs], ({ job, by }) => `${by} ${job}`),
      ),
      invariant(
        'records',
        each('worker', (_, { world }) => onePer(world.history.records, (one) => one)),
      ),
      invariant('a part', (_, { history }) => onePer(history.runs, ({ by }) => by)),
      invariant('a part of a text', (_, { history }) =>
        onePer(history.runs, ({ job }) => job.slice(0, 8)),
      ),
      invariant('other texts', (_, { history }) =>
        onePer(
          history.runs.toList().map(({ job }) => job),
          (job) => job,
        ),
      ),
    ],
  });
  const result = await checked(of, engine);
  expect(result.outcome).toBe('holds');
  expect(subjectsOf('one-per-cannot-fail', result)).toEqual([
    'a list',
    'a part',
    'a part of a text',
    'a text',
    'ids',
    'records',
  ]);
});

test.each(ENGINES)('engine %s: onePer of facts that follow from their keys', async (engine) => {
  const player = role<'idle' | 'won' | 'lost'>({
    initial: () => 'idle',
    actions: { play: (at) => at === 'idle' && [step('won'), step('lost')] },
  });
  const game = protocol({
    name: 'game',
    roles: () => ({ worker: { count: 1, role: player } }),
  });
  const observed = remember(game, {
    facts: {
      bills: Set<{ readonly game: string; readonly price: number }>(),
      results: Set<{ readonly game: string; readonly result: string }>(),
      players: Set<{ readonly game: string; readonly by: ProcessId }>(),
    },
    by: {
      worker: (_, result, by) => ({
        bills: { game: 'chess', price: 5 },
        results: { game: 'chess', result },
        players: { game: 'chess', by },
      }),
    },
  });
  const of = spec(observed, {
    about: '',
    properties: [
      invariant('a game has one bill', (_, { history }) =>
        onePer(history.bills, (one) => one.game),
      ),
      invariant('a game has one result', (_, { history }) =>
        onePer(history.results, (one) => one.game),
      ),
      invariant('a player has one game', (_, { history }) =>
        onePer(history.players, (one) => `game of ${one.by}`),
      ),
      invariant('a game has one player', (_, { history }) =>
        onePer(history.players, (one) => one.game),
      ),
    ],
  });
  expect(subjectsOf('one-per-cannot-fail', await checked(of, engine))).toEqual([
    'a game has one bill',
    'a player has one game',
  ]);
});

test.each(ENGINES)('engine %s: a list records a repeated event twice', async (engine) => {
  const listed = observe(workers, {
    initial: List<ProcessId>(),
    note: { worker: (_, at, self) => (at === 'ran' ? self : undefined) },
    record: (all, one) => all.push(one),
  });
  const of = spec(listed, {
    about: '',
    properties: [invariant('once', (_, { history }) => onePer(history, (one) => one))],
  });
  expect((await checked(of, engine)).findings).toEqual([]);
});
