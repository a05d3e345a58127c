/**
 * Keeps real files from carrying state from one execution or check to the next. Re-executed tasks may read a file or change it, but not
 * both, and code with snapshots may only read.
 *
 * Every API of `node:fs` ends in a few native functions, including streams, file handles and functions that a module has saved. So those
 * are watched, and they receive validated paths and numeric flags.
 */

import { ignoringErrors } from '../../language/errors.ts';
import { callerLocation, captureStack } from '../../language/findings/stack.ts';
import { wrapMethod } from './patch.ts';
import { locationSuffix } from './real-operations.ts';
import { abortSearch, type Runtime, rejectUse, runAsChecker } from './runtime.ts';
import { shared } from './shared.ts';

const KINDS = ['read', 'stat', 'list', 'append', 'write'] as const;

type Kind = (typeof KINDS)[number];
type Access = { readonly kind: Kind; readonly path: string; readonly isTask: boolean };
type Args = readonly unknown[];

/** The paths or descriptors that a call accesses in each way. */
type Files = Partial<Record<Kind, Args>>;

/** The changes that each kind of access may not observe. A logger appends, but looks at the size of its file and at its folder. */
const OBSERVES: Readonly<Record<Kind, readonly Kind[]>> = {
  read: ['append', 'write'],
  stat: ['write'],
  list: ['write'],
  append: [],
  write: [],
};

/** The native functions, and the files in their arguments. */
const ACCESSES: readonly [string[], (args: Args) => Files][] = [
  [['open', 'openFileHandle'], ([file, flags]) => opening(file, Number(flags))],
  [['writeFileUtf8'], ([file, , flags]) => opening(file, Number(flags))],
  [['readFileUtf8', 'read', 'readBuffers', 'access', 'existsSync'], ([file]) => ({ read: [file] })],
  // `readFile` has saved the native `read`, but begins with a request that has a context.
  [['fstat'], ([file, , request]) => (Object(request).context ? { read: [file] } : {})],
  [['stat', 'lstat'], ([file]) => ({ stat: [file] })],
  [['readdir', 'readdirRecursive'], ([folder]) => ({ list: [folder] })],
  [['writeBuffer', 'writeBuffers', 'writeString'], ([file]) => ({ append: [file] })],
  [['ftruncate', 'unlink', 'rmdir', 'rmSync'], ([file]) => ({ write: [file] })],
  [['rename'], ([from, to]) => ({ write: [from, to] })],
  [['symlink'], ([, link]) => ({ write: [link] })],
  [
    ['copyFile', 'link', 'cpSyncOverrideFile', 'cpSyncCopyDir'],
    ([from, to]) => ({ read: [from], write: [to] }),
  ],
];

/** From Node.js 26, these native classes read or write a whole file at once. Their method `run` gets the path, but not the flags. */
const JOBS: Readonly<Record<string, (file: unknown) => Files>> = {
  ReadFileJob: (file) => ({ read: [file] }),
  WriteFileJob: (file) => (isAppending() ? { append: [file] } : { write: [file] }),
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

export function watchFiles(): void {
  const native: object = Object(Reflect.apply(Reflect.get(process, 'binding'), process, ['fs']));
  for (const [names, accessesOf] of ACCESSES)
    for (const name of names.filter((name) => name in native))
      wrapMethod(native, name, (runtime, { args, original }) => {
        try {
          noteAll(runtime, accessesOf(args));
        } catch (error) {
          return fail(args.at(-1), error);
        }
        return original(...args);
      });
  for (const [name, accessesOf] of Object.entries(JOBS).filter(([name]) => name in native))
    wrapMethod(Reflect.get(native, name).prototype, 'run', (runtime, { self, args, original }) => {
      try {
        noteAll(runtime, accessesOf(args[0]));
      } catch (error) {
        // A job returns the error that keeps it from starting. It is marked as ended, so that Holds does not wait for it.
        Object.assign(Object(self), { _destroyed: true });
        return error;
      }
      return original(...args);
    });
}

/** A call with a callback gets the error there, and its request is marked as ended, so that Holds does not wait for it. */
function fail(request: unknown, error: unknown): void {
  const { oncomplete } = Object(request);
  if (oncomplete === undefined) throw error;
  Object.assign(Object(request), { _destroyed: true });
  process.nextTick(() => oncomplete.call(request, error));
}

/** An exclusive creation tests for existence. Loggers also use `a+`, which counts as a read only where later reads cannot be seen. */
function opening(file: unknown, flags: number): Files {
  const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_WRONLY } =
    process.getBuiltinModule('node:fs').constants;
  const isWriteOnly = flags & O_WRONLY || (flags & O_APPEND && process.platform === 'linux');
  const read = flags & O_EXCL || !isWriteOnly ? [file] : [];
  if (flags & O_APPEND) return { read, append: [file] };
  return { read, write: flags & (O_WRONLY | O_RDWR | O_CREAT) ? [file] : [] };
}

function noteAll(runtime: Runtime, files: Files): void {
  for (const kind of KINDS) for (const file of files[kind] ?? []) note(runtime, kind, file);
}

function note({ live }: Runtime, kind: Kind, file: unknown): void {
  if (file === 1 || file === 2) return;
  if (live === undefined && OBSERVES[kind].length === 0) rejectUse('the file system');
  const isTask = live?.isTask === true;
  if (!isTask && !(live && sharing.isWatched)) return;
  const path = runAsChecker(() => realPathOf(file));
  const key = `${isTask} ${kind} ${path}`;
  if (path === undefined || accesses.has(key)) return;
  if ((kind === 'stat' || kind === 'list') && isRemovingOrCopying()) return;
  const access = { kind, path, isTask };
  const conflicts = [...accesses.values()].filter(
    (one) => observes(access, one) || observes(one, access),
  );
  sharing.isFound ||= conflicts.length > 0;
  const other = conflicts.find((one) => isTask && one.isTask);
  // Of a folder and a file inside it, the message names the file.
  if (other)
    abortSearch(runAsChecker(() => bothWays(other.path.startsWith(path) ? other.path : path)));
  accesses.set(key, access);
}

/** A change of a folder changes all that is below it, and a change of a file shows in the list of its folder. */
function observes({ kind, path }: Access, change: Access): boolean {
  if (!OBSERVES[kind].includes(change.kind)) return false;
  const { dirname, sep } = process.getBuiltinModule('node:path');
  return (
    (path + sep).startsWith(change.path + sep) || (kind === 'list' && path === dirname(change.path))
  );
}

/** `rm` and `cp` look at their destination first, but do not tell the code what they have seen. */
const isRemovingOrCopying = (): boolean =>
  /node:internal\/fs\/(utils|rimraf|cp)\b/.test(runAsChecker(captureStack).stack ?? '');

const isAppending = (): boolean =>
  /appendFile \(node:/.test(runAsChecker(captureStack).stack ?? '');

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

const bothWays = (path: string): string =>
  `the tasks both write and read the file ${path}${locationSuffix(callerLocation()())}. A real file outlives executions and checks, so the verdict would depend on earlier ones. Keep its data in a live fake instead, as in world: () => ({ disk: new FakeDisk() }).`;
