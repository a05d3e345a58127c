/** What `--changed` learns from Git, in real repositories. */

import { join, relative } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { gitChanges } from '../../../checker/commands/io/git.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';
import { roomSpec } from '../../unit/commands/cli/small-specs.ts';
import { commit, edit, git, newFolder, repositoryOf } from './git-repository.ts';

const HOME = process.cwd();
afterEach(() => {
  process.chdir(HOME);
  vi.unstubAllEnvs();
});

function changesIn(place: string, ref?: string) {
  process.chdir(place);
  const { changed, tracked, readBase } = gitChanges(ref);
  return {
    changed: changed.map(({ path, kind }) => `${relative(place, path)} ${kind}`).sort(),
    tracked: [...tracked].map((path) => relative(place, path)),
    readBase: (name: string) => readBase(join(place, name)),
  };
}

test('staged, unstaged and untracked changes count, and a renamed file has both names', () => {
  const place = repositoryOf({ a: '1', b: '1', c: 'text', same: '1', '.gitignore': 'ignored' });
  edit(place, { a: '2' });
  git(place, 'add', 'a');
  git(place, 'mv', 'c', 'd');
  edit(place, { b: '2', same: '1', ignored: '', 'new/é "x"\n.ts': '' });
  expect(changesIn(place).changed).toEqual([
    'a edited',
    'b edited',
    'c deleted',
    'd new',
    'new/é "x"\n.ts new',
  ]);
});

test('a ref adds the commits since the merge base, but not those of its own branch', () => {
  const place = repositoryOf({ ours: '1', theirs: '1' });
  git(place, 'branch', 'feature');
  commit(place, { theirs: '2' });
  git(place, 'switch', 'feature');
  commit(place, { ours: '2' });
  expect(changesIn(place).changed).toEqual([]);
  const { changed, readBase } = changesIn(place, 'main');
  expect(changed).toEqual(['ours edited']);
  expect(['ours', 'theirs', 'none'].map(readBase)).toEqual(['1', '1', undefined]);
});

test('the whole repository is seen from a folder of a linked worktree, whatever the settings of diff', () => {
  const place = repositoryOf({ 'yarn.lock': '1', 'app/a': '1' });
  git(place, 'config', 'diff.relative', 'true');
  const linked = newFolder();
  git(place, 'worktree', 'add', linked);
  edit(linked, { 'yarn.lock': '2' });
  expect(changesIn(join(linked, 'app')).changed).toEqual(['../yarn.lock edited']);
  expect(changesIn(place).changed).toEqual([]);
});

test('before the first commit, every file is new', () => {
  const place = newFolder();
  git(place, 'init');
  edit(place, { staged: '', untracked: '' });
  git(place, 'add', 'staged');
  expect(changesIn(place).changed).toEqual(['staged new', 'untracked new']);
});

test('line endings that Git converts are no change', () => {
  const place = repositoryOf({ '.gitattributes': '* text eol=crlf', a: 'one\ntwo\n' });
  edit(place, { a: 'one\r\ntwo\r\n' });
  expect(changesIn(place).changed).toEqual([]);
});

test('a file does not count as tracked if Git hides its changes', () => {
  const place = repositoryOf({ assumed: '1', plain: '1', skipped: '1' });
  git(place, 'update-index', '--assume-unchanged', 'assumed');
  git(place, 'update-index', '--skip-worktree', 'skipped');
  expect(changesIn(place).tracked).toEqual(['plain']);
});

test('links and submodules are reported as such, even if a submodule is set to be ignored', () => {
  const place = repositoryOf({ moved: { link: 'a' }, replaced: { link: 'a' }, linked: '' });
  git(place, 'submodule', 'add', repositoryOf({ inner: '1' }), 'sub');
  commit(place);
  git(place, 'config', 'submodule.sub.ignore', 'all');
  const link = { link: 'b' };
  edit(place, { moved: link, replaced: '', linked: link, added: link, 'sub/inner': '2' });
  const { changed, tracked } = changesIn(place);
  expect(changed).toEqual(['added', 'linked', 'moved', 'replaced', 'sub'].map((x) => `${x} link`));
  expect(tracked).not.toContain('sub/inner');
});

/** The message of a command that must end with exit code 2, and print no report. */
async function rejection(place: string, ...options: readonly string[]): Promise<string> {
  process.chdir(place);
  const { code, out, err } = await run(['check', ...options], [roomSpec]);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  return err.replaceAll(/\s+/g, ' ');
}

test('without a repository or without Git, the command says what to do', async () => {
  const remedy = 'leave out --changed to check every spec';
  expect(await rejection(newFolder(), '--all', '--changed')).toContain(remedy);
  const place = repositoryOf({ a: '' });
  vi.stubEnv('PATH', newFolder());
  expect(await rejection(place, '--all', '--changed')).toContain('git cannot be run');
});

test.each([
  [['--all', '--changed', 'mian'], '--changed mian: Git knows no such branch, tag or commit.'],
  [['--all', '--changed', 'room'], 'put the names of specs before --changed'],
  [['--all', '--changed=--all'], '--changed --all: Git knows no such branch'],
  [['--all', '--changed', ''], 'The ref of --changed is empty.'],
  [['room', '--changed'], '--changed requires --all.'],
  [['--mutate', '--changed'], '--changed cannot be combined with --mutate.'],
])('check %j is rejected', async (options, message) => {
  expect(await rejection(repositoryOf({ a: '' }), ...options)).toContain(message);
});

test('a missing merge base is explained', async () => {
  const origin = repositoryOf({ a: '1' });
  git(origin, 'branch', 'earlier');
  commit(origin, { a: '2' });
  const clone = newFolder();
  git(clone, 'clone', '--depth=1', '--no-single-branch', `file://${origin}`, '.');
  expect(await rejection(clone, '--all', '--changed', 'origin/earlier')).toContain(
    'Run git fetch --unshallow. In GitHub Actions, give actions/checkout the input fetch-depth: 0.',
  );
  git(origin, 'switch', '--orphan', 'unrelated');
  commit(origin, { b: '' });
  expect(await rejection(origin, '--all', '--changed', 'main')).toContain('no commit in common');
});

test('a hook of a linked worktree may run the command in a subfolder', () => {
  const linked = newFolder();
  git(repositoryOf({ 'yarn.lock': '1', 'app/a': '1' }), 'worktree', 'add', linked);
  edit(linked, { 'app/a': '2' });
  vi.stubEnv('GIT_DIR', git(linked, 'rev-parse', '--absolute-git-dir').trim());
  expect(changesIn(join(linked, 'app')).changed).toEqual(['a edited']);
});

test('GIT_DIR may name another repository than the one around the folder', () => {
  const outer = repositoryOf({ 'app/a': '2' });
  vi.stubEnv('GIT_DIR', join(repositoryOf({ a: '1' }), '.git'));
  expect(changesIn(join(outer, 'app')).changed).toEqual(['a edited']);
});
