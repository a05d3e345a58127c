import { expect, test } from 'vitest';
import {
  bar,
  behaviour,
  cells,
  each,
  eachStep,
  invariant,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { findTrace } from './search.ts';

const { role, protocol, step, start } = vocabulary<
  { readonly kind: 'none' },
  'runner' | 'judge',
  'rest'
>();

const race = protocol({
  name: 'race',
  parameters: {},
  roles: () => ({
    runner: {
      count: 1,
      role: role<number>({
        initial: () => 0,
        actions: { run: (laps) => step(laps + 1, start('rest', 2)) },
        timers: { rest: () => false },
      }),
    },
    judge: { count: 1, role: role<string>({ initial: () => 'watches' }) },
  }),
});

/** The shortest run with this number of laps. */
const runOf = (laps: number): { trace: Trace; isConfirmed: boolean } => {
  const name = 'nobody gets that far';
  const configuration = configure(
    spec(race, {
      about: 'a race',
      properties: [
        invariant(
          name,
          each('runner', (done) => done < laps),
        ),
      ],
      storyboard: {
        milestones: {
          'is half way': each('runner', (done) => done >= laps / 2),
          'runs a third lap': eachStep('runner', (before, after) => before === 2 && after === 3),
          'the race has begun': ({ runner }) => runner.some((done) => done > 0),
        },
        shows: {
          runner: (done, { self, world }) => ({
            tired: done > 3,
            rest: bar(world.remaining(self, 'rest')),
            laps: cells(Array(done).keys(), 2),
            next: done < laps ? done + 1 : null,
          }),
        },
      },
    }),
  );
  const trace = findTrace(configuration, name);
  const read = traceFromJson(traceToJson(trace));
  return { trace, isConfirmed: replayTrace(read, configuration).verdict === 'confirmed' };
};

test('a long trace has a frame for each milestone, and for its end', () => {
  const { trace, isConfirmed } = runOf(10);
  expect(trace.frames?.map(({ step, text }) => [step, text])).toEqual([
    [1, 'the race has begun'],
    [3, 'runner runs a third lap'],
    [5, 'runner is half way'],
    [10, undefined],
  ]);
  expect(trace.frames?.[1]?.shows).toEqual({
    runner: [
      { name: 'rest', left: 2 },
      { name: 'laps', cells: ['0', '1', '2'], framed: 2 },
      { name: 'next', value: '4' },
    ],
  });
  expect(trace.frames?.[3]?.shows['runner']?.[0]).toEqual({ badge: 'tired' });
  expect(isConfirmed).toBe(true);
  const names = traceToDiagram(trace).boxes.map(({ name }) => name);
  expect(names.filter((name) => /^frame_\d+$/.test(name))).toHaveLength(4);
});

test('a short one has none', () => {
  const { trace, isConfirmed } = runOf(8);
  expect(trace.frames).toEqual([]);
  expect(isConfirmed).toBe(true);
});

test('each row of a state-machine model shows a function of the whole state', () => {
  const counter = system({
    name: 'counter',
    define: () => behaviour({ count: 0 }, { add: ({ count }) => ({ count: count + 1 }) }),
  });
  const configuration = configure(
    spec(counter, {
      about: 'a counter',
      properties: [invariant('small', ({ count }) => count < 10)],
      storyboard: {
        milestones: { 'half way': ({ count }) => count === 5 },
        shows: { total: ({ count }) => ({ twice: 2 * count }) },
      },
    }),
  );
  expect(findTrace(configuration, 'small').frames).toEqual([
    { step: 5, text: 'half way', shows: { total: [{ name: 'twice', value: '10' }] } },
    { step: 10, shows: { total: [{ name: 'twice', value: '20' }] } },
  ]);
});
