import { createHash } from 'node:crypto';
import {
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, sep } from 'node:path';

/** The least age of the last change of a source file, in milliseconds. Some file systems record times in seconds. */
const SETTLED = 1000;

/**
 * A cache of bundled programs on disk. An entry is valid as long as no file that it was made of has changed. If the
 * folder cannot be written, nothing is cached.
 */
export class KeptScripts {
  #folder;

  /** @param folder the path of the cache folder, which is created when needed */
  constructor(folder) {
    this.#folder = folder;
  }

  /**
   * @param name the name under which the text was kept
   * @returns the text; undefined if there is none, or a file that it was made of has changed
   */
  find(name) {
    try {
      const kept = readFileSync(this.#fileOf(name));
      const end = kept.indexOf('\n');
      const { paths, digest } = JSON.parse(kept.toString('utf8', 0, end));
      const text = kept.subarray(end + 1);
      return digestOf(paths, text) === digest ? text.toString() : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Keeps a text, unless a file that it was made of changed during the bundling or just before.
   * @param files the paths of these files
   * @param begun the time before the first of them was read, in milliseconds since 1970
   * @param places further paths, which may be missing or be links to folders
   */
  keep(name, text, files, begun, places = []) {
    const file = this.#fileOf(name);
    // Renamed when complete, because other processes may read or write the same entry.
    const draft = `${file}.${process.pid}.${performance.now()}`;
    try {
      const near = [...files, ...files.flatMap(manifestsOf), ...places];
      const tsconfigs = [...new Set(files.flatMap(tsconfigsOf))];
      const paths = [...new Set([...near, ...tsconfigs])];
      // The bundler does not report which files a tsconfig.json extends.
      if (tsconfigs.some((path) => contentOf(path).includes('"extends"'))) return;
      // Folders above the project, such as the home folder, change all the time, so only files count there.
      const watched = new Set([...near, ...tsconfigs.filter(statOf)]);
      if ([...watched].some((path) => changedAt(path) > begun - SETTLED)) return;
      mkdirSync(this.#folder, { recursive: true });
      writeFileSync(draft, `${JSON.stringify({ paths, digest: digestOf(paths, text) })}\n${text}`);
      renameSync(draft, file);
    } catch {
      // The cache is only an optimisation: the next start bundles again.
    }
  }

  #fileOf(name) {
    return join(this.#folder, createHash('sha256').update(name).digest('hex'));
  }
}

/** The places of a module's `package.json`, up to the one that exists. */
function manifestsOf(path) {
  const folder = dirname(path);
  const manifest = join(folder, 'package.json');
  return folder === path ? [] : [manifest, ...(statOf(manifest) ? [] : manifestsOf(folder))];
}

/** The places of the compiler's settings for a module, up to those that exist. The bundler ignores them for a package. */
function tsconfigsOf(path) {
  const folder = dirname(path);
  if (folder === path || path.includes(`${sep}node_modules${sep}`)) return [];
  const places = ['tsconfig.json', 'jsconfig.json'].map((name) => join(folder, name));
  return places.some(statOf) ? places : [...places, ...tsconfigsOf(folder)];
}

/** A digest of a text and of the contents of some paths; of a folder only its real path counts. */
function digestOf(paths, text) {
  const hash = createHash('sha256');
  for (const path of paths) {
    const content = contentOf(path);
    hash.update(`${path} ${content.length}\n`).update(content);
  }
  return hash.update(text).digest('hex');
}

function contentOf(path) {
  try {
    return readFileSync(path);
  } catch (error) {
    return error.code === 'EISDIR' ? `a folder at ${realpathSync(path)}` : 'nothing';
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
    return Math.max(...[stat, lstatSync(path)].map((one) => (one.isDirectory() ? 0 : one.ctimeMs)));
  const folder = dirname(path);
  return folder === path ? 0 : (statOf(folder)?.ctimeMs ?? changedAt(folder));
}

const statOf = (path) => statSync(path, { throwIfNoEntry: false });
