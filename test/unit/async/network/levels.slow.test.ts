// The order of the search on a network, in levels of deviations.
import net from 'node:net';
import { describe, expect, test } from 'vitest';
import { ProgressDisplay } from '../../../../checker/commands/cli/progress.ts';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import type { LevelProgress } from '../../../../checker/search/engine/result.ts';
import { Counter } from '../reexecution/counter.ts';
import { checkNodes, ignore, outcomesOf, PORT, SERVER, specOf } from './support.ts';

const dial = (host = SERVER) => net.connect(PORT, host).on('error', ignore).resume();

const serve = (onData: (text: string) => unknown = ignore) =>
  net
    .createServer((socket) => socket.on('error', ignore).on('data', (bytes) => onData(`${bytes}`)))
    .listen(PORT);

const NONE = { preemptions: 0 };

describe('levels', () => {
  test('all faults come before the first deviation', async () => {
    let [breaks, isEarly] = [0, false];
    const client = () => {
      [breaks, isEarly] = [0, false];
      for (const socket of [dial(), dial()]) socket.on('close', () => breaks++);
      let hasFirst = false;
      return {
        first() {
          hasFirst = true;
        },
        second() {
          isEarly = !hasFirst;
        },
      };
    };
    const set = { disconnect: 2, silentBreaks: false };
    const seen = new Set<number>();
    const isInTurn = () => !isEarly && Boolean(seen.add(breaks));
    const { verdict } = await checkNodes({ server: () => serve(), client }, isInTurn, set);
    expect([verdict, ...seen]).toEqual(['VIOLATED', 0, 1, 2]);
  });

  test('maxLevel ends the search after a level, with all its faults', async () => {
    const tasks = {
      server: () => serve(),
      client: () => ({ first: () => void dial().write('a'), second: ignore }),
    };
    const searchWith = (set: object) =>
      check(
        specOf(tasks, () => true),
        { set: { disconnect: 1, silentBreaks: false, ...set } },
      );
    const { verdict, states, only } = await searchWith({ maxLevel: 0 });
    expect([verdict, states]).toEqual(['HOLDS', (await searchWith(NONE)).states]);
    expect(only).toContain('the levels up to 0');
  });

  test('an extreme random number shares the preemptions with a silent break', async () => {
    let [isRare, isBroken, isTold] = [false, false, false];
    const server = () =>
      serve().on('connection', (socket) => socket.on('close', () => (isBroken = true)));
    const client = () => {
      [isRare, isBroken, isTold] = [false, false, false];
      dial().on('close', () => (isTold = true));
      return {
        draw() {
          isRare = Math.random() < 0.001;
        },
      };
    };
    const hasBoth = () => isRare && isBroken && !isTold;
    const outcomes = (preemptions: number) =>
      outcomesOf({ server, client }, hasBoth, { disconnect: 1, preemptions });
    expect([await outcomes(1), await outcomes(2)]).toEqual([['false'], ['false', 'true']]);
  });

  test('nodes that share an observer are not told apart by their inputs alone', async () => {
    let order = '';
    const listener = (name: string) => () => void serve(() => (order += name));
    const c = () => {
      order = '';
      const sockets = [dial('a.invalid'), dial('b.invalid')];
      return { go: () => void sockets.map((socket) => socket.write('x')) };
    };
    const tasks = { a: listener('a'), b: listener('b'), c };
    expect(await outcomesOf(tasks, () => order)).toEqual(['ab', 'ba']);
  });
});

test('a long search prints each level that it has completed, once', () => {
  const written: string[] = [];
  const output = {
    write: (text: string) => void written.push(text),
    isTerminal: false,
    columns: 200,
  };
  const display = new ProgressDisplay(output);
  const show = (seconds: number, levels: Pick<LevelProgress, 'current' | 'completed'>) =>
    display.show({
      ...{
        seconds,
        states: 5,
        transitions: 0,
        depth: 0,
        megabytes: 0,
        frontier: 7,
      },
      coverage: { completedCost: 0, levelSetting: 'maxLevel' },
      levels: { ...levels, bound: 1, hasShortWaits: true },
    });
  for (const seconds of [9, 11, 12])
    show(seconds, {
      completed: { deviations: 0, waits: 'short' },
      current: { deviations: 0, waits: 'full' },
    });
  show(13, {
    completed: { deviations: 1, waits: 'short' },
    current: { deviations: 1, waits: 'full' },
  });
  expect(written.join('')).toMatchInlineSnapshot(`
    "Completed: no deviation, short waits. Next: no deviation, full waits. For a verdict sooner, lengthen the heartbeats, or use --set maxLevel=0. Bugs exist that need more, and such a pass misses them.
    11.0 s  5 executions  +0/s  now with no deviation, full waits  7 queued
    Completed: up to 1 deviation, short waits. Next: 1 deviation, full waits. For a verdict sooner, lengthen the heartbeats.
    "
  `);
});

test.each([
  ['on a network', { network: true }],
  ['with live fakes', {}],
] as const)(
  '%s, an invariant that remembers earlier states sees the repeated prefix',
  async (_, options) => {
    let greatest = 0;
    const neverFalls = (term = 0) => {
      greatest = Math.max(greatest, term);
      return term === greatest;
    };
    const model = inEveryOrder({
      name: 'term',
      ...options,
      world() {
        greatest = 0;
        return { store: new Counter() };
      },
      tasks: {
        server({ store }) {
          const state = { term: 0 };
          if ('network' in options) serve() && dial();
          return Object.assign(state, {
            raise: () => store.get().then(() => state.term++),
            stay: ignore,
          });
        },
      },
    });
    const { verdict, reexecution } = await check(
      spec(model, {
        about: 'a term',
        faults: { crash: 1, restart: 1 },
        properties: [
          invariant(
            'the term never falls',
            ({ server }) => server.at === 'down' || neverFalls(server.term),
          ),
        ],
      }),
    );
    expect([verdict, reexecution !== undefined]).toEqual(['VIOLATED', true]);
  },
);
