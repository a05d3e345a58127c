import { afterEach, describe, expect, test, vi } from 'vitest';
import type { PeerCase } from './cases.ts';
import { parseSpin, parseTlc, peersOf } from './checkers.ts';
import { compareWithPeers, rowOf, rowsOf, type Search, summariseTlc } from './compare.ts';
import { compareParallelSearches, parallelRowOf } from './parallel.ts';

const TLC = `TLC2 Version 2026.04.29.135030 (rev: cc6b616)
Running breadth-first search Model-Checking with 1 worker (Linux 7.3.0 amd64, Debian 17.0.15 64bit, MSBDiskFPSet, DiskStateQueue).
Progress(5) at 2026-12-29 00:58:44: 887 states generated, 166 distinct states found, 0 states left on queue.
Model checking completed. No error has been found.
22995 states generated, 3921 distinct states found, 0 states left on queue.
`;

const SPIN = `(Spin Version 6.5.2 -- 6 December 2019)
State-vector 20 byte, depth reached 114869, errors: 0
   181440 states, stored
   302401 states, matched
`;

describe("a peer's output", () => {
  test('gives its version and its final count', () => {
    expect([parseTlc(TLC), parseSpin(SPIN)]).toEqual([
      { states: 3921, version: 'TLC 2026.04.29.135030 (rev: cc6b616) on Java 17.0.15' },
      { states: 181_440, version: 'Spin 6.5.2' },
    ]);
  });

  test('is not a pass after a violation or an incomplete search', () => {
    expect(
      parseTlc(TLC.replace(/Model checking completed.*/, 'Error: Deadlock reached.')),
    ).toBeUndefined();
    expect(parseTlc(TLC.replaceAll('0 states left', '10 states left'))).toBeUndefined();
    expect(parseSpin(SPIN.replace('errors: 0', 'errors: 1'))).toBeUndefined();
    expect(parseSpin(`error: max search depth too small\n${SPIN}`)).toBeUndefined();
    expect(parseSpin(`Warning: Search not completed\n${SPIN}`)).toBeUndefined();
  });
});

const runsOf = (checker: string, ...times: number[]): Search[] =>
  times.map((cpuSeconds) => ({
    checker,
    states: 1234,
    cpuSeconds,
    seconds: cpuSeconds / 2,
    megabytes: 2285,
  }));

describe('a case', () => {
  test('has one row, with the medians of each checker that ran', () => {
    expect(rowOf('ring', [...runsOf('Holds', 9, 3, 4), ...runsOf('TLC', 113, 100, 500)])).toBe(
      '| ring | 1,234 | 4.0 s, 2,300 MB | 110 s, 2,300 MB |  | 28 |',
    );
    expect(rowOf('ring', [...runsOf('Holds', 4), ...runsOf('Spin', 1)], true)).toBe(
      '| ring | 1,234 | 4.0 s (wall 2.0 s), 2,300 MB |  | 1.0 s (wall 0.50 s), 2,300 MB |  |',
    );
  });

  test('has a second row if Holds has also sampled its symmetry', () => {
    const runs = [...runsOf('Holds', 8), ...runsOf('--symmetry on', 4), ...runsOf('TLC', 40)];
    expect(rowsOf('ring', runs)).toEqual([
      '| ring | 1,234 | 8.0 s, 2,300 MB | 40 s, 2,300 MB |  | 5.0 |',
      '| ring, with `--symmetry on` | 1,234 | 4.0 s, 2,300 MB | 40 s, 2,300 MB |  | 10 |',
    ]);
  });

  test('fails if the counts differ', () => {
    const spin = runsOf('Spin', 1, 1).map((search) => ({ ...search, states: 1235 }));
    expect(() => rowOf('ring', [...runsOf('Holds', 4, 4), ...spin])).toThrow(
      "The state counts of 'ring' differ: 1234 (Holds) and 1235 (Spin).",
    );
  });
});

describe('a case of --parallel', () => {
  const parallel = runsOf('parallel', 160).map((search) => ({ ...search, seconds: 40 }));
  const holds = [...runsOf('bfs', 300, 120, 100), ...parallel];

  test('compares the median wall times, with or without TLC', () => {
    expect(parallelRowOf('saga', [...holds, ...runsOf('TLC', 60)])).toBe(
      '| saga | 1,234 | 60 s, 2,300 MB | 40 s, 2,300 MB | 30 s, 2,300 MB | 1.5 | 0.75 |',
    );
    expect(parallelRowOf('saga', holds)).toBe(
      '| saga | 1,234 | 60 s, 2,300 MB | 40 s, 2,300 MB |  | 1.5 |  |',
    );
  });

  test('fails if a single run loses a state', () => {
    const lossy = parallel.map((search) => ({ ...search, states: 1233 }));
    expect(() => parallelRowOf('saga', [...holds, ...lossy])).toThrow(
      'differ: 1234 (bfs) and 1234 (parallel) and 1233 (parallel).',
    );
  });

  test('is not written without TLC', async () => {
    const saga = { holds: 'saga', tlc: { module: 'Saga' } };
    await expect(compareParallelSearches([['saga', saga]], 1, { write: true })).rejects.toThrow(
      '--write needs TLC: pass --tlc with the path of tla2tools.jar',
    );
  });
});

describe('the summary', () => {
  const others = [...runsOf('Holds', 1), ...runsOf('Spin', 0.1)];

  test('counts only TLC', () => {
    const cases = [14, 0.8, 3, 2].map((time) => [...others, ...runsOf('TLC', time)]);
    expect(summariseTlc([others, ...cases])).toBe(
      'The median ratio over 4 cases is 2.5, and the range is 0.80 to 14.',
    );
  });

  test('is left out without TLC', () => {
    expect(summariseTlc([others])).toBeUndefined();
  });
});

describe('a missing peer', () => {
  const ring: PeerCase = {
    holds: 'ring',
    tlc: { module: 'Ring', checkout: 'examples', folder: 'ring' },
    spin: { file: 'ring.pml', options: '' },
  };
  const tlc = import.meta.filename;

  afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });

  test.each([
    [{}, 'pass --tlc with the path of tla2tools.jar', 'every peer was skipped'],
    [
      { tlc, write: true },
      'pass --examples with a checkout of tlaplus/Examples',
      '--write needs every peer',
    ],
  ] as const)('is named with the remedy (%#)', async (options, remedy, error) => {
    vi.stubEnv('PATH', import.meta.dirname);
    const log = vi.spyOn(console, 'log').mockReturnValue();
    await expect(compareWithPeers([['ring', ring]], 1, options)).rejects.toThrow(error);
    expect(log.mock.calls.flat()).toEqual([
      `Skipped TLC for 'ring': ${remedy}.`,
      "Skipped Spin for 'ring': put spin, gcc, time on the PATH.",
    ]);
  });

  test('is an error if its path was given', () => {
    expect(() => peersOf(ring, { tlc: 'no.jar' })).toThrow(
      'no.jar does not exist; check the path after --tlc',
    );
    expect(() => peersOf(ring, { tlc, examples: '.' })).toThrow('check the path after --examples');
  });
});
