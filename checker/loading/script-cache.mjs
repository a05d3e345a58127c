/** Caches bundled programs on disk, so that a command starts quickly when no source file has changed. */

import { createHash } from 'node:crypto';
import { lstatSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { readEntry, writeEntry } from './cache-folder.cjs';

/** The minimum age of a source file's last change, in milliseconds. Some file systems record times in whole seconds. */
const MIN_AGE = 1000;

/** An entry is valid as long as none of its source files has changed. If the folder cannot be written, nothing is cached. */
export class ScriptCache {
  #folder;

  /** @param folder the path of the cache folder, which is created when needed */
  constructor(folder) {
    this.#folder = folder;
  }

  /** Returns the script that is cached under a name; undefined if there is none, or if one of its source files has changed. */
  find(name) {
    try {
      const entry = readEntry(this.#fileOf(name));
      const end = entry.indexOf('\n');
      const { paths, digest } = JSON.parse(entry.toString('utf8', 0, end));
      const script = entry.subarray(end + 1);
      return digestOf(paths, script) === digest ? script.toString() : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Caches a script, unless one of its source files changed during the bundling or just before.
   * @param files the paths of the source files
   * @param startedAt the time before the first of them was read, in milliseconds since 1970
   * @param lookupPaths further paths that affect the bundle, which may be missing or be links to folders
   */
  store(name, script, files, startedAt, lookupPaths = []) {
    try {
      const inputs = [...files, ...files.flatMap(manifestsOf), ...lookupPaths];
      const tsconfigs = [...new Set(files.flatMap(tsconfigsOf))];
      const paths = [...new Set([...inputs, ...tsconfigs])];
      // The bundler does not report which files a tsconfig.json extends.
      if (tsconfigs.some((path) => contentOf(path)?.includes('"extends"'))) return;
      // The files are read before their times, so that no change can fall between the two.
      const header = JSON.stringify({ paths, digest: digestOf(paths, script) });
      // Folders above the project, such as the home folder, change all the time, so only files count there.
      const watched = new Set([...inputs, ...tsconfigs.filter(statOf)]);
      if ([...watched].some((path) => changedAt(path) > startedAt - MIN_AGE)) return;
      writeEntry(this.#fileOf(name), `${header}\n${script}`);
    } catch {
      // The cache is only an optimisation: the next start bundles again.
    }
  }

  #fileOf(name) {
    return join(this.#folder, `${createHash('sha256').update(name).digest('hex')}.bundle`);
  }
}

/** The candidate paths of a module's `package.json`, up to the first that exists. */
function manifestsOf(path) {
  const folder = dirname(path);
  const manifest = join(folder, 'package.json');
  return folder === path ? [] : [manifest, ...(statOf(manifest) ? [] : manifestsOf(folder))];
}

/** The candidate paths of a module's compiler settings, up to the first that exist. The bundler ignores them for a package. */
export function tsconfigsOf(path) {
  const folder = dirname(path);
  if (folder === path || path.includes(`${sep}node_modules${sep}`)) return [];
  const candidates = ['tsconfig.json', 'jsconfig.json'].map((name) => join(folder, name));
  return candidates.some(statOf) ? candidates : [...candidates, ...tsconfigsOf(folder)];
}

/** A digest of a script, and of the contents and the real locations of some paths. A module's imports are relative to its real location. */
function digestOf(paths, script) {
  const hash = createHash('sha256');
  for (const path of paths) {
    const content = contentOf(path);
    const realPath = content === undefined ? '' : realpathSync.native(path);
    hash.update(`${path} ${realPath} ${content?.length}\n`).update(content ?? '');
  }
  return hash.update(script).digest('hex');
}

/** Undefined for a path that cannot be read. */
function contentOf(path) {
  try {
    // Most paths are missing, and an exception is slow.
    return statOf(path) ? readFileSync(path) : undefined;
  } catch (error) {
    return error.code === 'EISDIR' ? 'a folder' : undefined;
  }
}

/**
 * The time of a path's last change, in milliseconds since 1970. For a missing path it is that of the nearest folder,
 * from which it may have been deleted.
 */
function changedAt(path) {
  const stat = statOf(path);
  // Changes inside `node_modules` show in the files that are read from it.
  if (stat !== undefined)
    return Math.max(
      ...[stat, lstatSync(path)].map((info) => (info.isDirectory() ? 0 : info.ctimeMs)),
    );
  const folder = dirname(path);
  return folder === path ? 0 : (statOf(folder)?.ctimeMs ?? changedAt(folder));
}

const statOf = (path) => statSync(path, { throwIfNoEntry: false });
