import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { folder } from '../../unit/commands/cli/started.ts';

/** The content of a file, the target of a symbolic link, or null to delete it. */
export type Edits = Readonly<Record<string, string | { readonly link: string } | null>>;

export const newFolder = (): string => realpathSync(mkdtempSync(join(folder, 'git-')));

export function edit(place: string, edits: Edits): void {
  for (const [name, content] of Object.entries(edits)) {
    const path = join(place, name);
    rmSync(path, { force: true });
    mkdirSync(dirname(path), { recursive: true });
    if (typeof content === 'string') writeFileSync(path, content);
    else if (content !== null) symlinkSync(content.link, path);
  }
}

const SETTINGS = [
  'user.name=Test',
  'user.email=test@example.com',
  'commit.gpgsign=false',
  'init.defaultBranch=main',
  'protocol.file.allow=always',
].flatMap((setting) => ['-c', setting]);

export const git = (cwd: string, ...args: readonly string[]): string =>
  execFileSync('git', [...SETTINGS, ...args], { cwd, encoding: 'utf8', stdio: 'pipe' });

/** Makes some edits, and commits everything. */
export function commit(place: string, edits: Edits = {}): void {
  edit(place, edits);
  git(place, 'add', '--all');
  git(place, 'commit', '--message', 'Edit');
}

/** A new repository whose first commit has these files. */
export function repositoryOf(files: Edits, place = newFolder()): string {
  mkdirSync(place, { recursive: true });
  git(place, 'init');
  commit(place, files);
  return place;
}
