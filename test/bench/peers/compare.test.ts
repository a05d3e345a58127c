import { afterEach, describe, expect, test, vi } from 'vitest';
import type { PeerCase } from './cases.ts';
import { type Peer, parseSpin, parseTlc, peersOf } from './checkers.ts';
import { compareCase, compareWithPeers, summariseTlc } from './compare.ts';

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

describe('a case', () => {
  const holds = { states: 1200, seconds: 2, cpuSeconds: 4, megabytes: 200 };
  const spinCounting = (states: number): Peer => ({
    name: 'Spin',
    run: () => ({ states, seconds: 1, cpuSeconds: 1, megabytes: 50.4, version: 'Spin 6' }),
  });

  test('has a row for Holds and for each peer that ran', () => {
    const rows: string[] = [];
    const peers = [{ name: 'TLC', skipped: 'no Java' }, spinCounting(1200)];
    expect(compareCase('ring', holds, peers, (row) => rows.push(row))).toEqual([
      { peer: 'Spin', version: 'Spin 6', cpuRatio: 0.25 },
    ]);
    expect(rows).toEqual([
      '| ring | Holds | 1,200 | 2.0 | 4.0 | 200 | 1.00 | 1.00 |',
      '|  | Spin | 1,200 | 1.0 | 1.0 | 50 | 0.50 | 0.25 |',
    ]);
  });

  test('fails if the counts differ', () => {
    expect(() => compareCase('ring', holds, [spinCounting(1201)], vi.fn())).toThrow(
      "The state counts of 'ring' differ: 1200 (Holds) and 1201 (Spin).",
    );
  });
});

describe('the summary', () => {
  const resultsOf = (peer: string, ...ratios: number[]) =>
    ratios.map((cpuRatio) => ({ peer, version: '', cpuRatio }));
  const others = [...resultsOf('Spin', 0.1), ...resultsOf('TLC, 2 workers', 20)];

  test('counts only TLC with one worker', () => {
    expect(summariseTlc([...others, ...resultsOf('TLC, 1 worker', 14, 0.8, 3, 2)])).toBe(
      "With one worker, TLC's median CPU ratio over 4 cases is 2.50, and the range is 0.80 to 14.00.",
    );
  });

  test('is left out without such a row', () => {
    expect(summariseTlc(others)).toBeUndefined();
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
    await expect(compareWithPeers([['ring', ring]], options)).rejects.toThrow(error);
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
