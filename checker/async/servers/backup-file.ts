/** Saves a real test database to a file before a check rewrites it, so that the user can recover the data if its restoration fails. */

import { ModelError } from '../../language/errors.ts';
import type { Endpoint } from './url.ts';

/** A copy of the data that outlives the process and its connection. Its name is unique, so no later check overwrites it. */
export interface BackupFile {
  readonly path: string;
  /** The sentence that tells the user how to get the data back. */
  readonly advice: string;
}

/** @param command followed by the path, it loads the file into the database */
export function writeBackupFile(
  { label, database }: Endpoint,
  contents: string | Buffer,
  extension: string,
  command: string,
): BackupFile {
  const id = process.getBuiltinModule('node:crypto').randomBytes(6).toString('hex');
  const name = `holds-backup-${database.replace(/\W/g, '_')}-${id}.${extension}`;
  const folder = process.getBuiltinModule('node:os').tmpdir();
  const path = process.getBuiltinModule('node:path').join(folder, name);
  try {
    process.getBuiltinModule('node:fs').writeFileSync(path, contents, { flag: 'wx', mode: 0o600 });
  } catch (error) {
    throw new ModelError(
      `${label}: Holds cannot save a copy of the data (${error}), and has changed nothing. Set TMPDIR to a writable folder.`,
    );
  }
  return { path, advice: `The original data is in a file. To load it, run: ${command} ${path}` };
}

/** Adds the advice on the backup file to the error of a failed restoration. */
export const withAdvice = <Result>({ advice }: BackupFile, restoration: Promise<Result>) =>
  restoration.catch((error) => {
    throw error instanceof ModelError ? new ModelError(`${error.message} ${advice}`) : error;
  });

export const removeBackupFile = ({ path }: BackupFile): void =>
  process.getBuiltinModule('node:fs').rmSync(path, { force: true });
