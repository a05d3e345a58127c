// @ts-check
/** Finds out which package manager a project uses, because any other would spoil its lock file. */

import { existsSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import picomatch from 'picomatch';
import { parse } from 'yaml';
import { managerOf } from '../../../loading/package-commands.mjs';
import { foldersUpFrom, readManifest, readText } from './project-files.mjs';

/** The files that identify a manager. Those of npm come last, because one mistaken command leaves them in any project. */
const MANAGER_FILES = Object.entries({
  'pnpm-lock.yaml': 'pnpm',
  'pnpm-workspace.yaml': 'pnpm',
  'yarn.lock': 'yarn',
  '.yarnrc.yml': 'yarn',
  'bun.lock': 'bun',
  'bun.lockb': 'bun',
  'package-lock.json': 'npm',
});

/**
 * The package manager of a project's workspace, or else its own, with the file that shows it; undefined if no file does.
 * @param {string} project
 */
export function findPackageManager(project) {
  const roots = foldersUpFrom(project).filter((folder) => isMember(project, folder));
  for (const folder of [...roots, project]) {
    const [declared] =
      /^(npm|pnpm|yarn|bun)\b/.exec(readManifest(folder).packageManager ?? '') ?? [];
    if (declared) return { name: declared, file: join(folder, 'package.json') };
    for (const [file, name] of MANAGER_FILES)
      if (existsSync(join(folder, file))) return { name, file: join(folder, file) };
  }
  return undefined;
}

/**
 * The commands that add, install and run Holds in a project, and in `note` any limitation of its manager.
 * @param {string} project
 */
export function commandsFor(project) {
  const { name = process.env['npm_config_user_agent'], file } = findPackageManager(project) ?? {};
  const commands = { ...managerOf(name), note: '' };
  const root = file === undefined ? project : dirname(file);
  const isRoot = memberPatterns(project).length > 0;
  if (name === 'pnpm') commands.add += ` --allow-build=esbuild${isRoot ? ' --workspace-root' : ''}`;
  if (name === 'yarn' && readText(join(root, 'yarn.lock'), '').includes('# yarn lockfile v1')) {
    const toRoot = relative(project, root).replaceAll(sep, '/');
    if (isRoot) commands.add += ' -W';
    if (toRoot !== '') commands.install += ` --cwd ${toRoot}`;
    if (isRoot || toRoot !== '')
      commands.note =
        'Yarn 1 finds a packed file only from the root of a workspace, so run later installations there, also in CI.\n';
  }
  return commands;
}

/**
 * The patterns for the members of a workspace; none if the folder is not the root of one.
 * @param {string} folder
 * @returns {readonly string[]}
 */
function memberPatterns(folder) {
  const { workspaces = [] } = readManifest(folder);
  const path = join(folder, 'pnpm-workspace.yaml');
  const pnpmSettings = parse(readText(path, ''), { logLevel: 'silent' });
  const patterns =
    pnpmSettings?.packages ?? (Array.isArray(workspaces) ? workspaces : workspaces.packages) ?? [];
  if (Array.isArray(patterns) && patterns.every((pattern) => typeof pattern === 'string'))
    return patterns;
  const file = pnpmSettings?.packages ? path : join(folder, 'package.json');
  throw new Error(
    `The packages in ${file} must be a list of strings, but are ${JSON.stringify(patterns)}. Check the file's syntax and line ends.`,
  );
}

/**
 * @param {string} project
 * @param {string} root
 */
function isMember(project, root) {
  const manifest = relative(root, join(project, 'package.json')).replaceAll(sep, '/');
  /** @param {string} pattern */
  const matches = (pattern) => picomatch.isMatch(manifest, posix.join(pattern, 'package.json'));
  const patterns = memberPatterns(root);
  const isIncluded = patterns.some((pattern) => !pattern.startsWith('!') && matches(pattern));
  const isExcluded = patterns.some(
    (pattern) => pattern.startsWith('!') && matches(pattern.slice(1)),
  );
  return isIncluded && !isExcluded;
}
