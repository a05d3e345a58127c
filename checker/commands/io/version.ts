import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatJsonFile } from '../../language/values/escape.ts';

/** The version of the package, such as `1.0.0`. */
export const packageVersion = (): string =>
  createRequire(import.meta.url)('../../../package.json').version;

/** The output of `--format json`. Files that projects commit lack the version, so that an upgrade does not change them. */
export const formatJsonOutput = (data: object): string =>
  formatJsonFile({ version: packageVersion(), ...data });

/**
 * The version of this Holds with a digest of its files. Commands and workers must have the same, because the bundled program contains the code of
 * the command, but threads and compiled loops come from the files of the worker.
 */
export function holdsVersion(): string {
  const folder = fileURLToPath(new URL('../../', import.meta.url));
  const hash = createHash('sha256');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  for (const name of names.map((path) => path.replaceAll(sep, '/')).sort()) {
    const file = join(folder, name);
    // macOS and editors leave hidden files in a folder.
    const isHidden = /(^|\/)\./.test(name);
    if (!isHidden && statSync(file).isFile()) hash.update(name).update(readFileSync(file));
  }
  return `${packageVersion()}-${hash.digest('hex').slice(0, 8)}`;
}
