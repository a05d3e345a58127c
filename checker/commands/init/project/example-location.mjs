// @ts-check
/**
 * Decides where an example can go without affecting the application. That is models/ and specs/ if nothing else reads them. Otherwise it is
 * a hidden folder, which the wildcards of compilers and test runners skip, so that no configuration needs to be edited.
 */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { createFilesMatcher, parseTsconfig } from 'get-tsconfig';
import { foldersUpFrom, isNewProject, namesIn } from './project-files.mjs';

export const HIDDEN_FOLDER = '.holds';

export const EXAMPLE_FOLDERS = ['models', 'specs'];

/**
 * Explains why an example belongs in the hidden folder; undefined if its usual paths are safe.
 * @param {string} project
 * @param {readonly string[]} paths
 */
export function reasonToHide(project, paths) {
  if (existsSync(join(project, HIDDEN_FOLDER, 'specs')))
    return 'this project keeps its specs there';
  const taken = EXAMPLE_FOLDERS.find((name) => isTaken(join(project, name)));
  if (taken) return `${taken} is already in use, and your code or tests may load every file in it`;
  const existing = EXAMPLE_FOLDERS.flatMap((name) => holdsModulesIn(join(project, name)));
  for (const config of compilerConfigs(project)) {
    const name = relative(project, config);
    const settings = readCompilerConfig(config);
    if (settings === undefined)
      return `${name} cannot be read, so it may include models/ and specs/`;
    const includes = createFilesMatcher({ path: config, config: settings });
    if (paths.some((path) => includes(resolve(project, path))) && !existing.some(includes))
      return `${name} does not exclude "models" and "specs", so files there would change your build`;
  }
  return undefined;
}

/**
 * A tsconfig.json with the settings that it inherits; undefined if it cannot be read, for example because it extends a missing package.
 * @param {string} path
 */
export function readCompilerConfig(path) {
  try {
    return parseTsconfig(path);
  } catch {
    return undefined;
  }
}

/**
 * The configurations in and above a project. Those of a new project are left out, because they build nothing yet.
 * @param {string} project
 */
const compilerConfigs = (project) =>
  foldersUpFrom(project)
    .slice(isNewProject(project) ? 1 : 0)
    .flatMap((folder) =>
      namesIn(folder)
        .filter((name) => /^[jt]sconfig.*\.json$/.test(name))
        .map((name) => join(folder, name)),
    );

/**
 * Whether a path serves something other than Holds.
 * @param {string} path
 */
const isTaken = (path) =>
  isFile(path) || (namesIn(path).length > 0 && holdsModulesIn(path).length === 0);

/** @param {string} path */
const isFile = (path) => statSync(path, { throwIfNoEntry: false })?.isFile() ?? false;

/**
 * The TypeScript files in a folder that import Holds. They show that the project tolerates such files there. Missing one is harmless.
 * @param {string} folder
 */
function holdsModulesIn(folder) {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => resolve(folder, name))
    .filter((path) => path.endsWith('.ts') && isFile(path))
    .filter((path) => /\bfrom ['"]holds['"]/.test(readFileSync(path, 'utf8')));
}
