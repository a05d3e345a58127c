/**
 * Saves a real test database to a file before a check rewrites it, so that the user can recover the data if its restoration fails, and so
 * that no later check takes the damaged data for the original.
 */

import { ignoringErrors, ModelError } from '../../language/errors.ts';
import { quoteFor } from '../../loading/shell.mjs';
import type { Endpoint } from './url.ts';

/** A copy of the data that outlives the process and its connection. */
export interface BackupFile {
  readonly path: string;
  /** The sentence that tells the user how to get the data back. It ends with a command. */
  readonly advice: string;
}

/** How one kind of server saves its data. */
export interface BackupFormat {
  readonly extension: string;
  /** Followed by the path of a file, it loads that file into the database. */
  readonly command: string;
  /** Says how that command gets the password, unless it asks for it. */
  readonly login?: string;
}

const fs = () => process.getBuiltinModule('node:fs');
const folder = () => process.getBuiltinModule('node:os').tmpdir();
const pathOf = (name: string) => process.getBuiltinModule('node:path').join(folder(), name);
const digestOf = (text: string) =>
  process
    .getBuiltinModule('node:crypto')
    .createHash('sha256')
    .update(text)
    .digest('hex')
    .slice(0, 16);

export const shellWords = (...words: readonly string[]): string =>
  words.map((word) => quoteFor(word, process.platform === 'win32')).join(' ');

/**
 * The backups of one database. The name of each records the host, the port, the database and a checksum of the data, so that even a file
 * which was never written to its end has that record.
 */
export class BackupFiles {
  readonly #label: string;
  readonly #prefix: string;
  readonly #format: BackupFormat;

  constructor({ label, address, database }: Endpoint, format: BackupFormat) {
    this.#label = label;
    this.#prefix = `holds-backup-${database.replace(/\W/g, '_')}-${digestOf(`${address}/${database}`)}-`;
    this.#format = format;
  }

  /** @param checksum any text that depends only on the data, and changes with it */
  write(contents: string | Buffer, checksum: string): BackupFile {
    const id = process.getBuiltinModule('node:crypto').randomBytes(6).toString('hex');
    const file = this.#file(`${this.#prefix}${digestOf(checksum)}-${id}.${this.#format.extension}`);
    try {
      fs().writeFileSync(file.path, contents, { flag: 'wx', mode: 0o600 });
    } catch (error) {
      throw new ModelError(
        `${this.#label}: Holds cannot save a copy of the data (${error}), and has changed nothing. Set TMPDIR to a writable folder.`,
      );
    }
    return file;
  }

  /**
   * Returns the backups that earlier checks have left, all of which equal the data. Call it only while holding the database's lock.
   * @throws ModelError if one differs. Someone may have changed the data since, so only the user can decide which is right.
   */
  async requireRestored(readChecksum: () => Promise<string>): Promise<readonly BackupFile[]> {
    const names = (ignoringErrors(() => fs().readdirSync(folder())) ?? [])
      .filter((name) => name.startsWith(this.#prefix) && isOwnFile(pathOf(name)))
      .sort();
    if (names.length === 0) return [];
    const equal = this.#prefix + digestOf(await readChecksum());
    const other = names.find((name) => !name.startsWith(equal));
    if (other === undefined) return names.map((name) => this.#file(name));
    const { path, advice } = this.#file(other);
    throw new ModelError(
      `${this.#label}: an earlier check ended without restoring the data, which now differs from its backup. This check has changed nothing. ${advice}\nIf the present data is right, discard that backup:\n${shellWords(process.platform === 'win32' ? 'del' : 'rm', path)}`,
    );
  }

  #file(name: string): BackupFile {
    const { command, login = '' } = this.#format;
    const path = pathOf(name);
    const advice = `To replace the present data with the backup, ${login}run:\n${command} ${shellWords(path)}`;
    return { path, advice };
  }
}

/** Anyone can write to the temporary folder, and the user must not be told to run another's file. */
function isOwnFile(path: string): boolean {
  const stats = fs().lstatSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true && stats.uid === (process.geteuid?.() ?? stats.uid);
}

/** Adds the advice on the backup file to the error of a failed restoration. */
export const withAdvice = <Result>({ advice }: BackupFile, restoration: Promise<Result>) =>
  restoration.catch((error) => {
    throw error instanceof ModelError ? new ModelError(`${error.message} ${advice}`) : error;
  });

export const removeBackupFile = ({ path }: BackupFile): void => fs().rmSync(path, { force: true });
