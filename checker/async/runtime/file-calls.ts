/**
 * Finds the files that each call of `node:fs` reads and changes.
 *
 * Nearly every API ends in a few native functions, including streams, file handles and functions that a module has saved. So those are
 * watched, and they receive validated paths and numeric flags.
 */

import { ignoringErrors } from '../../language/errors.ts';
import { captureStack } from '../../language/findings/stack.ts';
import { wrapMethod } from './patch.ts';
import { type AccessedFiles, isRemovingOrCopying, noteFiles } from './real-files.ts';
import { type Runtime, runAsChecker } from './runtime.ts';

type Args = readonly unknown[];

/** The native functions, and the files in their arguments. A change that is about to fail with `EEXIST` or `ENOENT` also reads. */
const ACCESSES: readonly [string[], (args: Args) => AccessedFiles][] = [
  [['open', 'openFileHandle'], ([file, flags]) => opening(file, Number(flags))],
  [['writeFileUtf8'], ([file, , flags]) => opening(file, Number(flags))],
  [['readFileUtf8', 'read', 'readBuffers', 'access', 'existsSync'], ([file]) => ({ read: [file] })],
  // `readFile` has saved the native `read`, but begins with a request that has a context.
  [['fstat'], ([file, , request]) => (Object(request).context ? { read: [file] } : {})],
  [['stat', 'lstat', 'readlink', 'realpath'], ([file]) => ({ stat: [file] })],
  [['readdir'], ([folder]) => ({ list: [folder] })],
  [['readdirRecursive'], ([folder]) => ({ walk: [folder] })],
  [['writeBuffer', 'writeBuffers', 'writeString'], ([file]) => ({ append: [file] })],
  [['ftruncate', 'rmSync'], ([file]) => ({ write: [file] })],
  [['unlink', 'rmdir'], ([file]) => removing(file)],
  [
    ['rename'],
    ([from, to]) => ({ read: ifMissing(from), stat: missingFolder(to), write: [from, to] }),
  ],
  [['symlink'], ([, link]) => ({ read: ifPresent(link), write: [link] })],
  [['link'], ([from, to]) => ({ read: [from, ...ifPresent(to)], write: [to] })],
  [['copyFile'], ([from, to, mode]) => copying(from, to, Number(mode))],
  [['cpSyncOverrideFile', 'cpSyncCopyDir'], ([from, to]) => ({ read: [from], write: [to] })],
  [['mkdir'], ([folder, , isRecursive]) => creating(folder, Boolean(isRecursive))],
];

/** From Node.js 26, these native classes read or write a whole file at once. Their method `run` gets the path, but not the flags. */
const JOBS: Readonly<Record<string, (file: unknown) => AccessedFiles>> = {
  ReadFileJob: (file) => ({ read: [file] }),
  WriteFileJob: (file) => ({
    stat: missingFolder(file),
    [isAppending() ? 'append' : 'write']: [file],
  }),
};

/** The reads of public functions, where the native ones cannot be reached or do not receive the options. */
const PUBLIC_READS: readonly [RegExp, (args: Args) => AccessedFiles][] = [
  [
    /^opendir(Sync)?$/,
    ([folder, options]) => ({ [Object(options).recursive ? 'walk' : 'list']: [pathOf(folder)] }),
  ],
  [/^rm(Sync)?$/, ([file, options]) => (Object(options).force ? {} : removing(pathOf(file)))],
  [
    /^(write|append)File$/,
    ([file, , options]) => (isExclusive(Object(options).flag) ? { read: [pathOf(file)] } : {}),
  ],
];

export function notePublicCall(runtime: Runtime, name: string, args: Args): void {
  const accessesOf = PUBLIC_READS.find(([names]) => names.test(name))?.[1];
  if (accessesOf) noteFiles(runtime, accessesOf(args));
}

export function watchFiles(): void {
  const native: object = Object(Reflect.apply(Reflect.get(process, 'binding'), process, ['fs']));
  for (const [names, accessesOf] of ACCESSES)
    for (const name of names.filter((name) => name in native))
      wrapMethod(native, name, (runtime, { args, original }) => {
        try {
          noteFiles(runtime, accessesOf(args));
        } catch (error) {
          return fail(args.at(-1), error);
        }
        return original(...args);
      });
  for (const [name, accessesOf] of Object.entries(JOBS).filter(([name]) => name in native))
    wrapMethod(Reflect.get(native, name).prototype, 'run', (runtime, { self, args, original }) => {
      try {
        noteFiles(runtime, accessesOf(args[0]));
      } catch (error) {
        // A job returns the error that keeps it from starting. It is marked as ended, so that Holds does not wait for it.
        Object.assign(Object(self), { _destroyed: true });
        return error;
      }
      watchFailure(runtime, Object(self), args[0]);
      return original(...args);
    });
  watchOpenFolders();
}

/** A call with a callback gets the error there, and its request is marked as ended, so that Holds does not wait for it. */
function fail(request: unknown, error: unknown): void {
  const { oncomplete } = Object(request);
  if (oncomplete === undefined) throw error;
  Object.assign(Object(request), { _destroyed: true });
  process.nextTick(() => oncomplete.call(request, error));
}

/** If a module has saved `writeFile`, only the failure of its job shows that it was exclusive. */
function watchFailure(runtime: Runtime, job: { ondone(...args: Args): void }, file: unknown): void {
  const { ondone } = job;
  job.ondone = (...args) => {
    // A rejection ends the search even if it is caught.
    if (Object(args[0]).code === 'EEXIST')
      ignoringErrors(() => noteFiles(runtime, { read: [file] }));
    ondone.apply(job, [...args]);
  };
}

/** Snapshotted code may call `opendirSync` too. The methods of `Dir` cover a folder that a saved `opendir` has opened. */
function watchOpenFolders(): void {
  const files = process.getBuiltinModule('node:fs');
  wrapMethod(files, 'opendirSync', (runtime, { args, original }) => {
    notePublicCall(runtime, 'opendirSync', args);
    return original(...args);
  });
  for (const name of ['read', 'readSync', 'entries', Symbol.asyncIterator])
    wrapMethod(files.Dir.prototype, name, (runtime, { self, args, original }) => {
      noteFiles(runtime, { list: [pathOf(Object(self).path)] });
      return original(...args);
    });
}

/** An exclusive creation tests for existence. Loggers also use `a+`, which counts as a read only where later reads cannot be seen. */
function opening(file: unknown, flags: number): AccessedFiles {
  const { O_APPEND, O_CREAT, O_RDWR, O_WRONLY } = constants();
  const isWriteOnly = flags & O_WRONLY || (flags & O_APPEND && process.platform === 'linux');
  const read = isExclusive(flags) || !isWriteOnly ? [file] : flags & O_CREAT ? [] : ifMissing(file);
  const stat = flags & O_CREAT ? missingFolder(file) : [];
  if (flags & O_APPEND) return { read, stat, append: [file] };
  return { read, stat, write: flags & (O_WRONLY | O_RDWR | O_CREAT) ? [file] : [] };
}

const removing = (file: unknown): AccessedFiles => ({ read: ifMissing(file), write: [file] });

function copying(from: unknown, to: unknown, mode: number): AccessedFiles {
  const tested = mode & constants().COPYFILE_EXCL ? ifPresent(to) : [];
  return { read: [from, ...tested], stat: missingFolder(to), write: [to] };
}

function creating(folder: unknown, isRecursive: boolean): AccessedFiles {
  if (exists(folder)) return isRecursive || isRemovingOrCopying() ? {} : { claim: [folder] };
  const [parent] = missingFolder(folder);
  if (parent === undefined) return { create: [folder] };
  if (!isRecursive) return { stat: [parent] };
  return { create: [...(creating(parent, true).create ?? []), folder] };
}

const constants = () => process.getBuiltinModule('node:fs').constants;

const isExclusive = (flag: unknown): boolean =>
  typeof flag === 'string' ? flag.includes('x') : (Number(flag) & constants().O_EXCL) !== 0;

const isAppending = (): boolean =>
  /appendFile \(node:/.test(runAsChecker(captureStack).stack ?? '');

const pathOf = (file: unknown): unknown =>
  Object(file).protocol === 'file:'
    ? process.getBuiltinModule('node:url').fileURLToPath(String(file))
    : file;

/** A descriptor counts as existing, and so does a path that fails for another reason. */
function exists(file: unknown): boolean {
  if (typeof file === 'number') return true;
  const { lstatSync } = process.getBuiltinModule('node:fs');
  const isMissing = () => lstatSync(String(file), { throwIfNoEntry: false }) === undefined;
  return !runAsChecker(() => ignoringErrors(isMissing));
}

const ifPresent = (file: unknown): Args => (exists(file) ? [file] : []);

const ifMissing = (file: unknown): Args => (exists(file) || isRemovingOrCopying() ? [] : [file]);

/** A file cannot be created in a missing folder, which tells the code about that folder. */
function missingFolder(file: unknown): Args {
  const folder = process.getBuiltinModule('node:path').dirname(String(file));
  return folder === String(file) || exists(folder) ? [] : [folder];
}
