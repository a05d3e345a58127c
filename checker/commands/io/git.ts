/** Asks Git which files have changed, for `--changed`. */

import { spawnSync } from 'node:child_process';
import { lstatSync, realpathSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { UsageError } from '../../language/errors.ts';

/** Taken before reads are observed, so that Git's environment does not count as read by the program. */
const environment = process.env;

/** A path that differs from the base, or is untracked. */
export interface ChangedPath {
  readonly path: string;
  /** `link`: it is or was a symbolic link or a submodule, which other paths may lead through. */
  readonly kind: 'edited' | 'new' | 'deleted' | 'link';
}

/** The differences between the working tree and a commit, called the base. All paths are absolute. */
export interface GitChanges {
  readonly changed: readonly ChangedPath[];
  /** The files whose changes Git reports: not those that are ignored, in a submodule, or marked as `assume-unchanged` or `skip-worktree`. */
  readonly tracked: ReadonlySet<string>;
  /** The text of a file in the base; undefined if it had no such file. */
  readBase(path: string): string | undefined;
}

/**
 * Compares the working tree with `HEAD`, or with the merge base of `HEAD` and a ref.
 * @throws UsageError with the remedy, if there is no repository or no such commit
 */
export function gitChanges(ref: string | undefined): GitChanges {
  const root = workingTreeRoot();
  const base = ref === undefined ? headOf(root) : mergeBaseOf(root, ref);
  const list = (...args: readonly string[]) =>
    ask(root, ...args)
      .split('\0')
      .slice(0, -1);
  // Each change has two fields: `:OLD_MODE NEW_MODE OLD_ID NEW_ID STATUS`, and the path.
  const fields = list(
    'diff',
    '-z',
    '--raw',
    '--no-renames',
    '--ignore-submodules=none',
    base,
    '--',
  );
  const differences = fields.flatMap((path, index) =>
    index % 2 === 0 ? [] : { path: resolve(root, path), kind: kindOf(fields[index - 1]!) },
  );
  const untracked = list('ls-files', '-z', '--others', '--exclude-standard').map((name) => {
    const path = resolve(root, name);
    const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink();
    return { path, kind: isLink ? 'link' : 'new' } as const;
  });
  const tracked = list('ls-files', '-z', '-v').filter((entry) => entry.startsWith('H '));
  return {
    changed: [...differences, ...untracked],
    tracked: new Set(tracked.map((entry) => resolve(root, entry.slice(2)))),
    readBase: (path) =>
      git(root, 'cat-file', 'blob', `${base}:${relative(root, path).replaceAll(sep, '/')}`).output,
  };
}

/**
 * Git exports `GIT_DIR` to the hooks of a linked worktree, and with that variable it takes any current folder for the root. So the variable
 * is ignored if Git finds the same repository without it.
 */
function workingTreeRoot(): string {
  const discover = (option: string) =>
    runGit('.', ['rev-parse', option], { ...environment, GIT_DIR: undefined }).output;
  const isRedundant =
    'GIT_DIR' in environment &&
    discover('--absolute-git-dir') === ask('.', 'rev-parse', '--absolute-git-dir');
  const discovered = isRedundant ? discover('--show-toplevel') : undefined;
  return realpathSync((discovered ?? ask('.', 'rev-parse', '--show-toplevel')).replace(/\n$/, ''));
}

function kindOf(change: string): ChangedPath['kind'] {
  if (/^:(\d+ )?1[26]0000 /.test(change)) return 'link';
  if (change.endsWith('D')) return 'deleted';
  return change.endsWith('A') ? 'new' : 'edited';
}

const commitOf = (root: string, ref: string): string | undefined =>
  git(root, 'rev-parse', '--verify', '--end-of-options', `${ref}^{commit}`).output?.trim();

/** Before the first commit, the empty tree takes the place of `HEAD`. */
const headOf = (root: string): string =>
  commitOf(root, 'HEAD') ?? ask(root, 'hash-object', '-t', 'tree', '--stdin').trim();

const FETCH_ALL = 'In GitHub Actions, give actions/checkout the input fetch-depth: 0.';

function mergeBaseOf(root: string, ref: string): string {
  const commit = commitOf(root, ref);
  if (commit === undefined)
    throw new UsageError(
      `--changed ${ref}: Git knows no such branch, tag or commit. Correct it or fetch it, and put the names of specs before --changed. ${FETCH_ALL}`,
    );
  const { output } = git(root, 'merge-base', 'HEAD', commit);
  if (output !== undefined) return output.trim();
  const isShallow = ask(root, 'rev-parse', '--is-shallow-repository').trim() === 'true';
  throw new UsageError(
    isShallow
      ? `--changed ${ref}: this shallow clone lacks the merge base of HEAD and ${ref}. Run git fetch --unshallow. ${FETCH_ALL}`
      : `--changed ${ref}: HEAD and ${ref} have no commit in common. Name another branch, or leave out --changed.`,
  );
}

/** The output of a Git command. @throws UsageError if it fails */
function ask(folder: string, ...args: readonly string[]): string {
  const { output, problem } = git(folder, ...args);
  if (output !== undefined) return output;
  throw new UsageError(
    `--changed needs Git and a repository, but ${problem}\nRun it in a Git working tree, or leave out --changed to check every spec.`,
  );
}

const git = (cwd: string, ...args: readonly string[]) => runGit(cwd, args, environment);

function runGit(
  cwd: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): { output?: string; problem?: string } {
  const options = { cwd, env, input: '', encoding: 'utf8', maxBuffer: Infinity } as const;
  const { status, stdout, stderr, error } = spawnSync('git', args, options);
  if (status === 0) return { output: stdout };
  return { problem: stderr ? `Git says: ${stderr.trim()}` : `git cannot be run (${error}).` };
}
