import { expect, test } from 'vitest';
import { checkSpec } from '../../../../checker/commands/check-spec.ts';
import { defaultThreads } from '../../../../checker/commands/cli/search-scopes.ts';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { configureScopes } from '../../../../checker/language/spec/configuration.ts';
import { explainStop } from '../../../../checker/output/report/explanation/unfinished.ts';
import {
  checkInParallel,
  runThread,
  type StartThreads,
} from '../../../../checker/search/parallel/index.ts';
import { checkInTurns } from './simulated-threads.ts';

const initial = { clock: 0, a: 0, b: 0, c: 0, d: 0, e: 0, f: 0, g: 0, h: 0, i: 0 };
const wide = spec(
  system({
    name: 'wide',
    define: () => behaviour(initial, { tick: ({ clock }) => ({ clock: (clock + 1) % 300 }) }),
  }),
  { about: 'ten fields', properties: [invariant('is small', ({ clock }) => clock < 300)] },
);

test('the 257th value of a field does not restart the threads', async () => {
  let starts = 0;
  const start: StartThreads = (configuration, options, jobs) => {
    starts++;
    const outcomes = jobs.map((job) => runThread(configuration, options, job));
    return { outcomes, end: async () => {} };
  };
  const options = { symmetry: true, limits: { megabytes: 16_000 }, threads: 1 };
  const { result } = await checkSpec(configureScopes(wide), options, (...search) =>
    checkInParallel(...search, start),
  );
  expect([result.outcome, result.states, starts]).toEqual(['holds', 300, 1]);
});

test('the default number of threads obeys --memory', () => {
  const machine = { cores: 8, megabytes: 2 ** 16 };
  const counts = [250, 3072, 2 ** 20].map((megabytes) => defaultThreads(machine, { megabytes }));
  expect(counts).toEqual([1, 3, 8]);
});

test('threads that run out of memory lead to --workers', async () => {
  const options = { symmetry: true, limits: { megabytes: 1 }, threads: 3 };
  const report = await checkSpec(configureScopes(wide), options, checkInTurns);
  expect(explainStop(report)).toMatch(/Each of its 3 threads .* lower --workers or raise --memory/);
});

test('a machine with 256 cores gets no more threads than --workers allows', () => {
  const counts = [8, 256].map((cores) => defaultThreads({ cores, megabytes: 2 ** 20 }));
  expect(counts).toEqual([8, 64]);
});
