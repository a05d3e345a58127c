import { spawnSync } from 'node:child_process';
import fs, {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import timers from 'node:timers/promises';
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import type { Spec } from '../../../../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { Folder } from '../../../../../checker/search/fast-engine/disk/folder.ts';
import { raftProgressSpec } from '../../../../../specs/raft-progress.ts';
import { twoPhaseCommitSpec } from '../../../../bench/models/two-phase-commit.ts';
import { replaceExports } from '../../../../support/replace-exports.ts';
import { countersSpec } from './counters.ts';

/** The free space of the simulated disk, in bytes, and how many files it can still take over from its cache. */
const disk = {
  freeBytes: Number.POSITIVE_INFINITY,
  syncs: Number.POSITIVE_INFINITY,
  isMounted: true,
};

const real = { ...fs, setTimeout: timers.setTimeout };

afterAll(() => {
  const { existsSync, statSync, writeSync, fsyncSync, setTimeout } = real;
  replaceExports(fs, { existsSync, statSync, writeSync, fsyncSync });
  replaceExports(timers, { setTimeout });
});

replaceExports(fs, {
  existsSync: (path: string) => disk.isMounted && real.existsSync(path),
  statSync: (...given: Parameters<typeof fs.statSync>) =>
    disk.isMounted ? real.statSync(...given) : undefined,
  writeSync: (...given: Parameters<typeof fs.writeSync>) => {
    disk.freeBytes -= Number(given[3]);
    if (disk.freeBytes < 0)
      throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
    return real.writeSync(...given);
  },
  fsyncSync: (file: number) => {
    if (--disk.syncs < 0) throw Object.assign(new Error('quota exceeded'), { code: 'EDQUOT' });
    real.fsyncSync(file);
  },
});

// Others wait for a fiftieth of the time for a heartbeat.
replaceExports(timers, { setTimeout: (time: number) => real.setTimeout(time / 50) });

const home = mkdtempSync(join(tmpdir(), 'holds-disk-'));
afterAll(() => rmSync(home, { recursive: true }));
let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(home, 'search-'));
});

const runSearch = (managers = 5, options: Partial<SearchOptions> = {}) =>
  checkConfiguration(configure(twoPhaseCommitSpec, { set: { managers } }), {
    strategy: 'bfs',
    purpose: 'engine test',
    seed: 0,
    limits: {},
    disk: { folder, maxFingerprints: 1000, interval: 0 },
    ...options,
  });

/** The path of the only file whose name begins with `name`. */
const fileOf = (name: string): string =>
  join(folder, readdirSync(folder).find((one) => one.startsWith(name)) ?? name);

/** Changes a byte in the middle of a file. */
function damage(path: string): void {
  const bytes = readFileSync(path);
  const middle = bytes.length >> 1;
  bytes[middle] = 255 - bytes[middle]!;
  writeFileSync(path, bytes);
}

test.each(['keys', 'origins', 'calls', 'checkpoint'])(
  'a damaged file of %s is rejected',
  async (name) => {
    await runSearch();
    damage(fileOf(name));
    await expect(runSearch()).rejects.toThrow(/ is damaged\. Delete the folder to start over\.$/);
  },
);

test('a file that was cut off is rejected', async () => {
  await runSearch();
  truncateSync(fileOf('keys'), 1000);
  await expect(runSearch()).rejects.toThrow('its file keys is damaged');
});

test('a search with different settings, options or programs is rejected', async () => {
  await runSearch();
  await expect(runSearch(4)).rejects.toThrow(
    'it holds a search with a different choice of settings',
  );
  await expect(runSearch(5, { symmetry: true })).rejects.toThrow('a different choice of options');
  await expect(runSearch(5, { disk: { folder, program: 'other' } })).rejects.toThrow(
    'a different version of the models or of Holds',
  );
});

test.each([9, 11])(
  'a search of format %i restarts automatically, reports it, and gives the same result',
  async (format) => {
    const { states, transitions } = await runSearch();
    const path = fileOf('checkpoint');
    writeFileSync(path, readFileSync(path, 'utf8').replace(/^10 /, `${format} `));
    expect(await runSearch()).toMatchObject({ states, transitions, isOutdated: true });
  },
);

test.each(['finished', 'unfinished'])(
  'a search of format 3 restarts automatically, reports it, and gives the same result: %s',
  async (name) => {
    cpSync(join(import.meta.dirname, 'format-3', name), folder, { recursive: true });
    const found = (spec: Spec) => {
      const disk = { folder, program: 'new', holds: 'new', interval: 0 };
      const options = {
        strategy: 'bfs',
        seed: 0,
        purpose: 'engine test',
        limits: {},
        keepGoing: true,
        disk,
      } as const;
      return checkConfiguration(configure(spec), options);
    };
    const all = { outcome: 'holds', states: 169, transitions: 312, depth: 24 };
    expect(await found(countersSpec)).toMatchObject({ ...all, isOutdated: true });
    const again = { ...all, isOutdated: undefined, restored: { states: 169 } };
    expect(await found(countersSpec)).toMatchObject(again);
  },
);

test('a search that is stopped while it is restored loses nothing, and reports its progress', async () => {
  const limits = { depth: 12 };
  const { states } = await runSearch(5, { limits });
  // The signal is checked whenever the search can be stopped, for the first time before the model has run.
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1000));
  const stopped = await runSearch(5, { limits, signal: AbortSignal.abort() });
  clock.mockRestore();
  expect(stopped).toMatchObject({ outcome: 'inconclusive', stopped: 'interrupted', states });
  expect(stopped.restored).toBeUndefined();
  expect(await runSearch(5, { limits })).toMatchObject({ states, restored: { states } });
});

/** Marks the folder as used by a process of another machine. */
function isSearching(pid: number): void {
  writeFileSync(join(folder, 'process-5'), JSON.stringify({ host: 'elsewhere', pid }));
}

test('the files of Finder and Explorer do not keep a search from resuming', async () => {
  const { states } = await runSearch();
  for (const name of ['.DS_Store', '._keys', 'desktop.ini']) writeFileSync(join(folder, name), '');
  expect(await runSearch()).toMatchObject({ states, restored: { states } });
});

test('a missing drive is named', async () => {
  disk.isMounted = false;
  onTestFinished(() => {
    disk.isMounted = true;
  });
  await expect(runSearch()).rejects.toThrow(/the drive \S+ does not exist/);
});

test('a folder with other files is rejected', async () => {
  writeFileSync(join(folder, 'letter.txt'), 'Dear reader');
  await expect(runSearch()).rejects.toThrow('it contains unrelated files, such as letter.txt');
});

test('a folder that a running process uses is rejected; one whose process has ended is not', async () => {
  isSearching(1);
  const beats = setInterval(() => isSearching(1), 20);
  await expect(runSearch()).rejects.toThrow('process 1 on elsewhere is using it');
  clearInterval(beats);
  expect(await runSearch()).toMatchObject({ outcome: 'holds' });
  expect(readdirSync(folder).filter((name) => name.startsWith('process'))).toEqual([]);
});

test('a folder that an earlier version of Holds has left behind is opened at once', async () => {
  const ended = spawnSync(process.execPath, ['--version']).pid;
  writeFileSync(
    join(folder, 'process'),
    JSON.stringify({ token: 1, host: hostname(), pid: ended }),
  );
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await runSearch();
  expect(said).not.toHaveBeenCalled();
  isSearching(1);
  await runSearch();
  expect(said).toHaveBeenCalledExactlyOnceWith(
    `Process 1 on elsewhere may still be using ${folder}. Waiting up to 10 seconds for its heartbeat.\n`,
  );
  said.mockRestore();
});

test('after another process has taken over, the first one cannot write', async () => {
  const counts = { states: 1, at: 0, end: 1, depth: 0, unreduced: 0, transitions: 0, apart: 1 };
  const lists = {
    levels: [],
    taken: [],
    cuts: [],
    neededLimits: [],
    found: [],
    sampled: [],
    first: [],
    layout: { whole: [], split: {} },
  };
  const checkpoint = { ...counts, ...lists };
  const before = await Folder.open(folder, {});
  before.file('keys').add(Buffer.from('keys'));
  before.save(checkpoint, ['keys']);
  isSearching(1);
  const after = await Folder.open(folder, {}, { takesOver: true });
  expect(after.saved).toEqual(checkpoint);
  expect(() => before.save({ ...checkpoint, states: 2 }, [])).toThrow(
    'another process has taken over its search',
  );
  after.close();
  // Its lock has the same name as that of the first one.
  const last = await Folder.open(folder, {});
  expect(() => before.requireLock()).toThrow('another process has taken over its search');
  last.requireLock();
  before.close();
  last.close();
});

test('a search whose folder another process has taken over gives no result', async () => {
  const onProgress = () => isSearching(1);
  // It ends without another checkpoint.
  const options = { disk: { folder, interval: 1000 }, limits: { depth: 15 } };
  await expect(runSearch(7, { ...options, onProgress })).rejects.toThrow(
    'another process has taken over',
  );
});

test('searches that cannot be on disk are rejected in one line', async () => {
  await expect(runSearch(5, { strategy: 'dfs' })).rejects.toThrow(
    '--disk cannot be combined with --strategy dfs.',
  );
  const options = {
    strategy: 'bfs',
    seed: 0,
    purpose: 'engine test',
    limits: {},
    disk: { folder },
  } as const;
  await expect(checkConfiguration(configure(raftProgressSpec), options)).rejects.toThrow(
    /^--disk cannot be combined with ".*", which needs the graph of all states in memory\.$/,
  );
});

test.each([{ freeBytes: 40_000 }, { syncs: 20 }])(
  'a full disk ends the search with a report, and the search can be continued once there is space',
  async (limit) => {
    const whole = mkdtempSync(join(home, 'whole-'));
    const { states, transitions } = await runSearch(5, { disk: { folder: whole } });
    Object.assign(disk, limit);
    const full = await runSearch();
    expect(full).toMatchObject({ outcome: 'inconclusive', complete: false, stopped: 'disk' });
    expect(full.states).toBeLessThan(states);
    Object.assign(disk, { freeBytes: Number.POSITIVE_INFINITY, syncs: Number.POSITIVE_INFINITY });
    expect(await runSearch()).toMatchObject({ outcome: 'holds', states, transitions });
  },
);

test('a path that cannot be a folder is rejected', async () => {
  const file = join(folder, 'file');
  writeFileSync(file, '');
  await expect(runSearch(2, { disk: { folder: file } })).rejects.toThrow(
    `--disk ${file} cannot be used: it cannot be written: EEXIST`,
  );
});
