import { List } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  processes,
  reachable,
  spec,
  system,
  value,
} from '../../../../checker/index.ts';
import type { Behaviour } from '../../../../checker/language/model/system.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { lanesOf } from '../../../../checker/output/display/display-steps.ts';
import { traceToShiViz } from '../../../../checker/output/render/formats/shiviz.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { findTrace } from './search.ts';
import { countingSpec } from './threads.ts';

/** The steps of a trace, as the terminal shows them. */
const stepsOf = (trace: Trace): readonly string[] =>
  traceToText(trace)
    .split('\n')
    .filter((line) => /^ {3}\d/.test(line))
    .map((line) => line.trim());

/** The shortest run of a plain system to a state. */
const runTo = <State extends object>(
  define: () => Behaviour<State>,
  isEnd: (state: State) => boolean,
): Trace =>
  findTrace(
    configure(
      spec(system({ name: 'memory', define }), {
        about: 'a run',
        properties: [reachable('the end', isEnd)],
      }),
    ),
    'the end',
  );

test('threads have lanes, and an update that is lost is named', () => {
  const trace = findTrace(configure(countingSpec), 'no count is lost');
  expect(lanesOf(trace)).toEqual(['thread-1', 'thread-2']);
  expect(stepsOf(trace)).toEqual([
    '1  thread-1  read: counter is 5; at start → read, seen 0 → 5',
    '2  thread-2  read: counter is 5 (stale after step 3); at start → read, seen 0 → 5',
    '3  thread-1  write: at read → done, counter 5 → 6',
    '4  thread-2  write: at read → done, counter stays 6',
  ]);
  // Threads share the state, so ShiViz draws their steps one after the other.
  expect(traceToShiViz(trace)).toContain('thread-2 {"thread-1":2,"thread-2":2}');
});

test('a number or a string is an acting member if the state has a part for it', () => {
  const trace = runTo(
    () =>
      behaviour(
        { turn: 0, flags: [false, false], places: { a: 'out', b: 'out' } },
        {
          raise: forEach([0, 1], ({ flags }, me) => ({ flags: flags.with(me, true) })),
          enter: forEach(
            ['a', 'b'],
            ({ places, flags }, me) =>
              flags.every((one) => one) && { places: { ...places, [me]: 'in' } },
          ),
          pass: forEach([7, 8], ({ turn }, to) => turn === 0 && { turn: to }),
        },
      ),
    ({ places, turn }) => places.b === 'in' && turn === 8,
  );
  expect(lanesOf(trace)).toEqual(['0', '1', 'a', 'b']);
  expect(stepsOf(trace)).toEqual([
    '1  0  raise: flags false → true',
    '2  1  raise: flags false → true',
    '3  b  enter: flags is [true, true]; places out → in',
    '4     pass 8: turn 0 → 8',
  ]);
});

test('an action for a thread and a lock is one of the thread, also if it changes another one', () => {
  const threads = processes('thread', 2);
  const pairs = threads.flatMap((by) => ['x', 'y'].map((lock) => value({ by, lock })));
  const trace = runTo(
    () =>
      behaviour(
        { held: { x: false, y: false }, waits: { 'thread-1': true, 'thread-2': true } },
        {
          take: forEach(
            pairs,
            ({ held, waits }, { lock }) =>
              waits['thread-2'] && {
                held: { ...held, [lock]: true },
                waits: { ...waits, 'thread-2': false },
              },
          ),
        },
      ),
    ({ held }) => held.y,
  );
  expect(stepsOf(trace)).toEqual([
    '1  thread-1  take {by thread-1, lock y}: thread-2: waits true → false, held.y false → true',
  ]);
});

test('values that are only written have no lanes, nor have the cells of a board', () => {
  const writes = runTo(
    () =>
      behaviour(
        { log: List<number>() },
        { write: forEach([0, 1], ({ log }, one) => log.size < 3 && { log: log.push(one) }) },
      ),
    ({ log }) => log.size === 2,
  );
  expect(lanesOf(writes)).toEqual([]);
  const cells = Array.from({ length: 9 }, (_, at) => at);
  const board = runTo(
    () =>
      behaviour(
        { board: cells.map(() => ' ') },
        { play: forEach(cells, ({ board }, at) => ({ board: board.with(at, 'x') })) },
      ),
    ({ board }) => board[3] === 'x',
  );
  expect(lanesOf(board)).toEqual([]);
});
