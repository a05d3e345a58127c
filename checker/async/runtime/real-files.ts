/**
 * Keeps real files from carrying state from one execution or check to the next. Re-executed tasks may read a file or change it, but not
 * both, and code with snapshots may only read.
 */

import { ignoringErrors, ModelError } from '../../language/errors.ts';
import { callerLocation, captureStack } from '../../language/findings/stack.ts';
import { locationSuffix } from './real-operations.ts';
import { abortSearch, type Runtime, rejectUse, runAsChecker } from './runtime.ts';
import { shared } from './shared.ts';

/** `walk` lists a folder recursively. `create` makes a folder, and `claim` fails to, because it exists. */
const KINDS = ['read', 'stat', 'list', 'walk', 'append', 'write', 'create', 'claim'] as const;

type Kind = (typeof KINDS)[number];

interface Access {
  readonly kind: Kind;
  readonly path: string;
  readonly isTask: boolean;
  readonly location: ReturnType<typeof callerLocation>;
}

/** The paths or descriptors that a call accesses in each way. */
export type AccessedFiles = Partial<Record<Kind, readonly unknown[]>>;

/** The changes that each kind of access may not observe. A logger appends, but looks at the size of its file and at its folder. */
const OBSERVES: Readonly<Record<Kind, readonly Kind[]>> = {
  read: ['append', 'write'],
  stat: ['write'],
  list: ['write'],
  walk: ['write'],
  append: [],
  write: [],
  create: [],
  claim: [],
};

/** The accesses in the running check. */
const accesses = shared('holds.files', () => new Map<string, Access>());

const sharing = shared('holds.sharedFiles', () => ({ isWatched: false, isFound: false }));

export function forgetFiles(): void {
  accesses.clear();
  watchAllFiles(false);
}

/** Says whether to note the accesses of `world`, fakes and properties too. These may write and read a file, but only in one process. */
export function watchAllFiles(isWatched: boolean): void {
  Object.assign(sharing, { isWatched, isFound: false });
}

/** Whether the code has both changed and read a file since `watchAllFiles`. */
export const hasSharedFile = (): boolean => sharing.isFound;

export const countFileAccesses = (): number => accesses.size;

/** @throws ModelError if the running code may not access these files */
export function noteFiles(runtime: Runtime, files: AccessedFiles): void {
  for (const kind of KINDS) for (const file of files[kind] ?? []) note(runtime, kind, file);
}

function note({ live }: Runtime, kind: Kind, file: unknown): void {
  if (file === 1 || file === 2) return;
  if (live === undefined && OBSERVES[kind].length === 0) rejectUse('the file system');
  const isTask = live?.isTask === true;
  if (!isTask && !(live && sharing.isWatched)) return;
  const path = runAsChecker(() => realPathOf(file));
  if (path === undefined) return;
  notePath(kind, path, isTask);
  // A symbolic link can be changed too, and then leads elsewhere.
  if (typeof file !== 'number')
    notePath(
      kind,
      runAsChecker(() => process.getBuiltinModule('node:path').resolve(String(file))),
      isTask,
    );
}

function notePath(kind: Kind, path: string, isTask: boolean): void {
  const key = `${isTask} ${kind} ${path}`;
  if (accesses.has(key)) return;
  if (['stat', 'list', 'walk'].includes(kind) && isRemovingOrCopying()) return;
  const access = { kind, path, isTask, location: runAsChecker(callerLocation) };
  const conflicts = [...accesses.values()].filter(
    (one) => observes(access, one) || observes(one, access),
  );
  sharing.isFound ||= conflicts.length > 0;
  const other = conflicts.find((one) => isTask && one.isTask);
  // Of a folder and a file inside it, the message names the file.
  if (other)
    abortSearch(
      runAsChecker(() => bothWays(other.path.startsWith(path) ? other.path : path, access)),
    );
  accesses.set(key, access);
}

/** A change of a folder changes all that is below it, and a change of a file shows in the list of its folder. */
const observes = (access: Access, change: Access): boolean =>
  OBSERVES[access.kind].includes(change.kind) &&
  (isWithin(access.path, change.path) || lists(access, change.path));

const isWithin = (path: string, folder: string): boolean => {
  const { sep } = process.getBuiltinModule('node:path');
  return (path + sep).startsWith(folder + sep);
};

const lists = ({ kind, path }: Access, entry: string): boolean =>
  kind === 'walk'
    ? entry !== path && isWithin(entry, path)
    : kind === 'list' && path === process.getBuiltinModule('node:path').dirname(entry);

/**
 * Rejects a check whose tasks have both created a folder and looked for it, unless they only needed a place for their output. That shows
 * later than either access, so call this when the search has ended.
 * @throws ModelError after removing the folder if it is new and empty, because the next check would find it and pass
 */
export function rejectSharedFolders(): void {
  const all = [...accesses.values()].filter(({ isTask }) => isTask);
  const folders = all.filter(({ kind }) => kind === 'create' || kind === 'claim');
  const observed = folders.filter((folder) => isObserved(folder, all));
  const [first] = observed;
  if (first === undefined) return;
  for (const { kind, path } of folders.toReversed())
    if (kind === 'create' && observed.some((one) => isWithin(path, one.path)))
      ignoringErrors(() => process.getBuiltinModule('node:fs').rmdirSync(path));
  throw new ModelError(
    `${bothWays(first.path, first, 'create and look for the folder')} If the folder only has to exist, create it before the check or with { recursive: true }, and without testing for it.`,
  );
}

function isObserved({ kind, path }: Access, all: readonly Access[]): boolean {
  const inside = all.filter((one) => isWithin(one.path, path)).map((one) => one.kind);
  if (inside.includes('append')) return false;
  if (kind === 'claim' || all.some((one) => lists(one, path))) return true;
  return (
    !inside.includes('write') &&
    all.some((one) => one.path === path && OBSERVES[one.kind].length > 0)
  );
}

/** `rm` and `cp` look at their destination first, but do not tell the code what they have seen. */
export const isRemovingOrCopying = (): boolean =>
  /node:internal\/fs\/(utils|rimraf|cp)\b/.test(runAsChecker(captureStack).stack ?? '');

/** The absolute path without symbolic links, even of a file that does not exist. Only Linux tells the path of a descriptor. */
function realPathOf(file: unknown): string | undefined {
  const { readlinkSync, realpathSync } = process.getBuiltinModule('node:fs');
  const { basename, dirname, join, resolve } = process.getBuiltinModule('node:path');
  if (typeof file === 'number')
    return ignoringErrors(() => realpathSync.native(`/proc/self/fd/${file}`));
  const path = resolve(String(file));
  try {
    return realpathSync.native(path);
  } catch (error) {
    const folder =
      Object(error).code === 'ENOENT' && dirname(path) !== path && realPathOf(dirname(path));
    if (!folder) return path;
    const target = ignoringErrors(() => readlinkSync(path));
    return target ? realPathOf(resolve(folder, target)) : join(folder, basename(path));
  }
}

const bothWays = (path: string, { location }: Access, use = 'write and read the file'): string =>
  `the tasks both ${use} ${path}${locationSuffix(location())}. A real file outlives executions and checks, so the verdict would depend on earlier ones. If the calls are synchronous, keep the data in a variable that world resets, as in world() { files.clear(); return {}; }. Otherwise use a live fake, as in world: () => ({ disk: new FakeDisk() }).`;
