/** Compares searches on disk with searches in memory. */

import fs, { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { Configuration } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { CheckResult, SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { replaceExports } from '../../../../support/replace-exports.ts';

const { fsyncSync } = fs;

/** A folder for the current test. Its searches write thousands of checkpoints, so until it ends, nothing waits for the disk. */
export function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'holds-disk-'));
  replaceExports(fs, { fsyncSync() {} });
  onTestFinished(() => {
    replaceExports(fs, { fsyncSync });
    rmSync(folder, { recursive: true });
  });
  return folder;
}

/** The result of a search, without the parts that depend on the machine. */
async function foundBy(configuration: Configuration, options: Partial<SearchOptions>) {
  const result: CheckResult = await checkConfiguration(configuration, {
    strategy: 'bfs',
    purpose: 'engine test',
    seed: 0,
    limits: {},
    ...options,
  });
  const {
    seconds: _,
    bytesPerState: __,
    modelRuns: ____,
    hotFunction: _______,
    hotReason: __________,
    restored: _____,
    // A resumed search observes only some calls of the model.
    findings: ________,
    refuted: _________,
    ...others
  } = result;
  // A continued search only reports the last depths.
  const { levels: ______, ...rest } = others;
  return rest;
}

/** Expects a search on disk that often forgets keys, and a second one that only reads its folder, to give the result of a search in memory. */
export async function expectSame(
  configuration: () => Configuration,
  options: Partial<SearchOptions>,
  maxFingerprints: number,
) {
  const expected = await foundBy(configuration(), options);
  const disk = { folder: newFolder(), maxFingerprints, interval: 0 };
  expect(await foundBy(configuration(), { ...options, disk })).toEqual(expected);
  expect(await foundBy(configuration(), { ...options, disk })).toEqual(expected);
}

class Killed extends Error {}

/** Searches on disk until the search has yielded `turns` times, and leaves the folder as it is then. */
async function searchUntilKilled(
  configuration: Configuration,
  options: SearchOptions,
  turns: number,
): Promise<void> {
  let left = turns;
  const onSlice = () => {
    if (--left < 0) throw new Killed();
  };
  try {
    await checkConfiguration(configuration, { ...options, onSlice });
  } catch (error) {
    if (!(error instanceof Killed)) throw error;
  }
}

/** Expects a search that is killed again and again to give the same result as one that is not. */
export async function expectSameAfterKills(
  configuration: () => Configuration,
  options: Partial<SearchOptions>,
  maxFingerprints: number,
  kills: readonly number[],
) {
  const expected = await foundBy(configuration(), options);
  const disk = { folder: newFolder(), maxFingerprints, interval: 0 };
  const all = {
    strategy: 'bfs',
    seed: 0,
    purpose: 'engine test',
    limits: {},
    ...options,
    disk,
  } as const;
  for (const turns of kills) await searchUntilKilled(configuration(), all, turns);
  expect(await foundBy(configuration(), all)).toEqual(expected);
}
